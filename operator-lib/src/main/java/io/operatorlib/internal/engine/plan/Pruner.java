package io.operatorlib.internal.engine.plan;

import com.google.common.base.Suppliers;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Meta;
import io.operatorlib.ObjectKind;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.secrets.ProtectedKeys;
import io.operatorlib.internal.engine.write.FieldManagers;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Siblings;
import io.operatorlib.internal.engine.write.Siblings.Verdict;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.PlanTree;
import io.operatorlib.internal.steps.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes the children that a plan no longer contains.
 *
 * <p><b>Flow.</b> Find the children: by their owner reference, after a restore by their {@link ChildRecord}, and where no watch shows
 * them by a remembered value → decide whose each one is → ask the {@link PruneRule} → delete. A restored child is adopted instead,
 * and nothing is deleted by a plan that was made without an adopted child.
 *
 * <p><b>Guarantees.</b> Only an object that this controller has applied, and that has no owner but the resource, is deleted, and
 * only in the version that showed both. A child in doubt stays, and fails the step. Nothing is pruned while the resource is being
 * deleted: its children may be meant to stay as orphans.
 */
final class Pruner {
    /** Kinds of the core group whose deletion destroys data. */
    private static final Set<String> ONLY_IF_NAMED = Set.of("PersistentVolumeClaim", "PersistentVolume", "Namespace");

    /** Nothing signals another controller's plan. It usually comes within milliseconds. */
    static final Duration SIBLING_WAIT = Duration.ofSeconds(3);

    private static final String UNWATCHED = "child";

    private final Declarations<?, ?> controller;
    private final KindRef primary;
    private final ObjectWriter objects;
    private final Caches caches;
    private final Writer writer;
    private final Siblings siblings;

    /** An object, in any version of its kind. */
    private record Child(String group, String kind, ResourceKey key) {
        Child(KindRef kind, ResourceKey key) {
            this(kind.group(), kind.kind(), key);
        }
    }

    Pruner(Declarations<?, ?> controller, ObjectWriter objects) {
        this.controller = controller;
        this.primary = KindRef.of(controller.kind());
        this.objects = objects;
        this.caches = objects.caches();
        this.writer = objects.writer();
        this.siblings = writer.managers().siblings(primary);
    }

    /** Tells the other controllers and resources of the kind which objects a plan names. */
    void announce(Plan<?> whole, PlanTree tree, Meta resource) {
        List<Step> plan = tree.singles();
        // a reconciler returns an empty plan while it waits for its input, and that gives up nothing
        if (whole.status() != null || !plan.isEmpty()) {
            writer.managers()
                    .ownerless(primary)
                    .planned(writer.applier(), resource, objects.targets().findOwnerless(plan, resource));
        }
        if (!siblings.isAlone()) {
            siblings.planned(
                    writer.applier(),
                    resource,
                    objects.targets().namedBy(plan, resource).collect(Collectors.toSet()),
                    objects.targets().wantedBy(plan, resource).collect(Collectors.toSet()),
                    prunedBy(tree.findAll(Step.Prune.class)),
                    child -> caches.holding(child.kind()).stream()
                            .anyMatch(cache -> cache.get(child.key()).isPresent()));
        }
    }

    void forget(ResourceKey resource) {
        siblings.forget(writer.applier(), resource);
        writer.managers().ownerless(primary).forget(writer.applier(), resource);
    }

    /** The kinds that some of these steps prune. */
    Set<KindRef> prunedBy(List<Step.Prune> steps) {
        return steps.isEmpty()
                ? Set.of()
                : steps.stream()
                        .flatMap(this::selectors)
                        .map(WatchSelector::kind)
                        .collect(Collectors.toSet());
    }

    /** Remembers a child that is about to be applied if no watch would show it, so that it can be pruned later. */
    void track(ReconcileAttempt attempt, KubernetesObject object, Set<KindRef> pruned, Snapshot<?, ?> from) {
        Optional<KindRef> kind = objects.targets().kind(object).filter(pruned::contains);
        if (kind.isEmpty() || from.meta().deleting()) {
            return;
        }
        ResourceKey key = StepTargets.key(object, kind.get(), from.meta());
        Supplier<JsonObject> json =
                Suppliers.memoize(() -> objects.desired(object, from).json());
        if (!isWatched(kind.get(), key, json)
                && Owners.include(json.get(), from.meta().uid())) {
            String entry = entry(kind.get(), key, from);
            objects.memory().remember(attempt, keyOf(entry, key), entry, from);
        }
    }

    /** Tells whether one of the controller's owned selections includes an object. */
    boolean isWatched(KindRef kind, ResourceKey key, Supplier<JsonObject> json) {
        return owned().anyMatch(selector -> selector.kind().equals(kind)
                && caches.of(selector).covers(key)
                && ((selector.labels().isEmpty() && selector.fields().isEmpty()) || selector.matches(json.get())));
    }

    /** The stored form of such a child: {@code Kind.group/namespace/name}, without the resource's own namespace. */
    private static String entry(KindRef kind, ResourceKey key, Snapshot<?, ?> from) {
        String namespace = key.namespace().equals(from.key().namespace()) ? "" : key.namespace();
        return kind.kind() + "." + kind.group() + "/" + namespace + "/" + key.name();
    }

    static String keyOf(String entry, ResourceKey child) {
        return Remembered.hashed(UNWATCHED + "." + child.name().replaceAll("[^-\\w.]", "-"), entry);
    }

    private List<ResourceKey> tracked(ReconcileAttempt attempt, KindRef kind, Snapshot<?, ?> from) {
        var keys = new ArrayList<ResourceKey>();
        objects.memory().read(attempt, from).values().forEach((name, entry) -> {
            String[] parts = entry.split("/", -1);
            if (parts.length == 3) {
                var key = new ResourceKey(parts[1].isEmpty() ? from.key().namespace() : parts[1], parts[2]);
                if (name.equals(keyOf(entry(kind, key, from), key))) {
                    keys.add(key);
                }
            }
        });
        return keys;
    }

    /** Tells whether a child of the resource has lost its owner reference, as in a restore. One that is still held is left from a deletion instead. */
    boolean hasStrays(ResourceKey resource) {
        return owned().anyMatch(selector -> caches.of(selector).straysOf(primary, resource).stream()
                .anyMatch(child -> child.owners().isEmpty()));
    }

    /** The children of a kind that no step names. */
    List<JsonObject> findUnplanned(ReconcileAttempt attempt, KindRef kind, List<Step> plan, Meta resource) {
        var found = new ArrayList<JsonObject>();
        Set<Child> passed = findNamed(plan, resource);
        owned().filter(selector -> selector.kind().equals(kind))
                .forEach(selector -> visit(
                        attempt,
                        selector,
                        caches.of(selector).ownedBy(resource.key(), resource.uid()),
                        passed,
                        (_, child) -> child.ifPresent(found::add)));
        return found;
    }

    private Set<Child> findNamed(List<Step> plan, Meta resource) {
        var named = new HashSet<Child>();
        objects.targets().namedBy(plan, resource).forEach(object -> {
            named.add(new Child(object.kind(), object.key()));
            named.add(new Child(object.kind(), new ResourceKey("", object.key().name()))); // if it is cluster-scoped
        });
        return named;
    }

    private void visit(
            ReconcileAttempt attempt,
            WatchSelector selector,
            List<StoredObject> children,
            Set<Child> passed,
            BiConsumer<ObjectRef, Optional<JsonObject>> action) {
        for (StoredObject child : children) {
            var target = new ObjectRef(selector.kind(), child.key());
            if (!child.deleting()
                    && !attempt.hasWritten(target)
                    && passed.add(new Child(selector.kind(), child.key()))) {
                action.accept(
                        target,
                        selector.seenAs() == JsonObject.class
                                ? caches.of(selector).withContent(child).map(StoredObject::json)
                                : writer.find(target, child.uid()));
            }
        }
    }

    /** Prunes, and tells whether anything was deleted. */
    boolean prune(ReconcileAttempt attempt, Step.Prune step, List<Step> plan, Snapshot<?, ?> from, PruneRule rule) {
        Meta resource = from.meta();
        if (resource.deleting()) {
            return false;
        }
        Set<Child> passed = findNamed(plan, resource);
        var sweep = new Sweep(attempt, from, rule);
        List<WatchSelector> selectors = checkedSelectors(step);
        for (WatchSelector selector : selectors) {
            visit(attempt, selector, caches.of(selector).straysOf(primary, resource.key()), passed, sweep::adopt);
        }
        rule.begin();
        for (WatchSelector selector : selectors) {
            KindRef kind = selector.kind();
            for (ResourceKey key : tracked(attempt, kind, from)) {
                if (passed.add(new Child(kind, key))
                        && sweep.remove(
                                new ObjectRef(kind, key), writer.client().findIfServed(kind, key))) {
                    objects.memory().remember(attempt, keyOf(entry(kind, key, from), key), null, from);
                }
            }
            visit(
                    attempt,
                    selector,
                    caches.of(selector).ownedBy(resource.key(), resource.uid()),
                    passed,
                    sweep::remove);
        }
        rule.end();
        return sweep.end();
    }

    private Stream<WatchSelector> owned() {
        return controller.owned().stream().map(WatchSelector::of);
    }

    private Stream<WatchSelector> selectors(Step.Prune step) {
        ObjectKind<?> only = step.kind();
        return owned().filter(each ->
                only == null ? !mayHoldData(each.kind()) : each.kind().equals(KindRef.of(only)));
    }

    private boolean mayHoldData(KindRef kind) {
        return kind.group().isEmpty() ? ONLY_IF_NAMED.contains(kind.kind()) : isCustom(kind);
    }

    /** Tells whether the deletion of an object of this kind may destroy data. */
    static boolean losesData(KindRef kind) {
        return isCustom(kind)
                || ONLY_IF_NAMED.contains(kind.kind())
                || kind.kind().equals("StatefulSet");
    }

    private static boolean isCustom(KindRef kind) {
        return BuiltInKinds.known(kind).isEmpty();
    }

    /** Jobs come first: see the guarantees of {@link PruneRule}. */
    private List<WatchSelector> checkedSelectors(Step.Prune step) {
        List<WatchSelector> selectors = selectors(step)
                .sorted(Comparator.comparing(each -> !each.kind().equals(ChildRecords.JOBS)))
                .toList();
        ObjectKind<?> only = step.kind();
        if (only != null && selectors.isEmpty()) {
            throw new IllegalArgumentException(
                    "the controller of " + controller.kind() + " does not own " + only.kind() + ": add .owns(...)");
        }

        return selectors;
    }

    /** One pass over the children that a plan does not name. */
    private final class Sweep {
        private final ReconcileAttempt attempt;
        private final Snapshot<?, ?> from;
        private final PruneRule rule;
        private final List<String> doubts = new ArrayList<>();
        private boolean deleted;
        private boolean adopted;

        Sweep(ReconcileAttempt attempt, Snapshot<?, ?> from, PruneRule rule) {
            this.attempt = attempt;
            this.from = from;
            this.rule = rule;
        }

        /** The reconciler has not seen a restored child, and may want to keep it. So it gets its owner back, and the next plan decides. */
        void adopt(ObjectRef target, Optional<JsonObject> live) {
            if (live.isEmpty() || !mayRemove(target, live.get())) {
                return;
            }
            var meta = Map.of(
                    "resourceVersion",
                    Json.resourceVersion(live.get()),
                    "ownerReferences",
                    List.of(from.seen().ownerReference()));
            objects.requireOwner(attempt, from, true);
            try {
                writer.mergePatch(attempt, target, Codec.SHARED.encodePatch(Map.of("metadata", meta)));
            } catch (ApiException e) {
                if (!e.conflict() && !e.notFound()) {
                    throw e;
                }
                writer.unknown(attempt, target);
            }
            attempt.foundUnseen(target);
            adopted = true;
        }

        private boolean mayRemove(ObjectRef target, JsonObject live) {
            return new ProtectedKeys(objects, writer)
                            .of(attempt, target, live, from)
                            .isEmpty()
                    && isOurs(target, live);
        }

        /** Deletes a child if it is this controller's, and tells whether it is gone for good. */
        boolean remove(ObjectRef target, Optional<JsonObject> live) {
            if (live.isEmpty()) {
                // another controller whose apply is refused would track the child again at once, and so on without end
                return !siblings.isWanted(from.key(), target);
            }
            if (!mayRemove(target, live.get()) || !rule.admit(target, live.get())) {
                return false;
            }
            objects.deleteUnchanged(attempt, target, live.get(), DeletionPropagation.BACKGROUND);
            deleted = true;
            return true;
        }

        private boolean isOurs(ObjectRef target, JsonObject child) {
            List<ChildRecord> records = ChildRecord.of(child).stream()
                    .filter(record -> record.isOf(primary) && record.resource().equals(from.key()))
                    .toList();
            List<JsonObject> owners = Owners.references(child);
            boolean stray = owners.isEmpty() && records.stream().anyMatch(ChildRecord::owned);
            if (!stray
                    && (owners.size() != 1 || !Owners.include(child, from.meta().uid()))) {
                return false;
            }
            Verdict verdict = judge(target, child, records);
            if (verdict == Verdict.LATER) {
                rule.check(target);
                attempt.repeatAfter(SIBLING_WAIT);
            } else if (verdict == Verdict.IN_DOUBT) {
                doubts.add(target + " stays, because another controller may have applied it: delete it, or name it in a"
                        + " plan, for example with keep");
            } else if (verdict == Verdict.PRUNE
                    && stray
                    && (CleanupHold.of(child).isPresent() || !wasRestored(child))) {
                objects.warnings()
                        .warnOnce(
                                "a child is not pruned, because its owner reference was removed: delete it if it is not needed",
                                target.toString());
                return false;
            }
            return verdict == Verdict.PRUNE;
        }

        private Verdict judge(ObjectRef target, JsonObject child, List<ChildRecord> records) {
            FieldManagers managers = writer.managers();
            String own = managers.identity(writer.applier());
            Set<String> authors = records.stream().map(ChildRecord::controller).collect(Collectors.toSet());
            if (!managers.hasApplied(primary, child)) {
                // only the managed fields tell this operator from another one for the same kind
                boolean known = ManagedFields.entries(child).stream()
                        .anyMatch(entry -> Json.text(entry, "operation").equals("Apply"));
                return known || records.isEmpty() ? Verdict.KEEP : Verdict.IN_DOUBT;
            }
            boolean several = authors.remove(ChildRecord.identify(primary, ChildRecord.UNNAMED));
            boolean anonymous = authors.remove(ChildRecord.identify(primary, "")) || several || records.isEmpty();
            if (!authors.stream().allMatch(managers::isIdentity) || (several && siblings.isAlone())) {
                return Verdict.IN_DOUBT; // its controller was renamed or removed
            }
            if (!anonymous && authors.size() == 1) {
                return authors.contains(own) ? siblings.judgeOwn(writer.applier(), from.meta(), target) : Verdict.KEEP;
            }
            return siblings.isAlone()
                    ? Verdict.PRUNE
                    : siblings.judge(writer.applier(), from.meta(), target, rule.mayBegin());
        }

        /** A user or the garbage collector removes an owner reference from the managed fields too. A restore does not. */
        private boolean wasRestored(JsonObject child) {
            return ManagedFields.entries(child).stream()
                    .filter(entry -> writer.managers().ours(Json.text(entry, "manager")))
                    .anyMatch(entry -> Json.at(entry, "fieldsV1", "f:metadata", "f:ownerReferences") != null);
        }

        boolean end() {
            if (adopted) {
                attempt.checkChildrenSeen();
            }
            if (from.key().namespace().isEmpty() && !from.gaps().namespaces().isEmpty()) {
                StepRefusedException.checkObserved(
                        "any child that cannot be seen stays", from.gaps().all());
            }
            if (!doubts.isEmpty()) {
                throw new StepRefusedException(
                        StepRefusedException.IN_DOUBT,
                        doubts.get(0) + (doubts.size() > 1 ? "; " + (doubts.size() - 1) + " more in doubt" : ""));
            }
            return deleted;
        }
    }
}
