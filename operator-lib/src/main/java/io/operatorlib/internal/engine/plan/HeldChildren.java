package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Meta;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.objects.LeftChildren;
import io.operatorlib.internal.engine.observe.ForegroundDeletions;
import io.operatorlib.internal.engine.observe.ForegroundDeletions.Cascade;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives the claims and Secrets of a resource a {@link CleanupHold} for as long as the resource has the finalizer of a cleanup. A child whose deletion
 * would take claims along gets one too: a Namespace, and a StatefulSet with {@code whenDeleted: Delete}.
 *
 * <p><b>Flow.</b> Each plan of a live resource ends with {@link #hold}. Before the finalizer goes, {@link #release} leaves each child as it would be without
 * the hold:
 *
 * <table>
 *   <caption>The end of a hold</caption>
 *   <tr><th>deletion</th><th>owners during the cleanup</th><th>owner afterwards</th></tr>
 *   <tr><td>background</td><td>the resource, and the child itself</td><td>the resource</td></tr>
 *   <tr><td>foreground</td><td>the child itself</td><td>the resource</td></tr>
 *   <tr><td>orphan</td><td>none, because the hold ends at once</td><td>none</td></tr>
 *   <tr><td>foreground or orphan, unseen</td><td>the child itself</td><td>the child itself, so that a new resource asks before it takes the child</td></tr>
 * </table>
 *
 * <p><b>Guarantees.</b> Only the garbage collector deletes. Each write requires the version that was read, because the garbage collector may be removing
 * references.
 */
final class HeldChildren {
    private static final KindRef SETS = BuiltInKinds.of(V1StatefulSet.class);
    private static final Set<KindRef> KINDS = Set.of(
            BuiltInKinds.of(V1PersistentVolumeClaim.class),
            BuiltInKinds.of(V1Secret.class),
            ChildRecords.NAMESPACES,
            SETS);

    private final List<WatchSelector> selectors;
    private final ForegroundDeletions foreground;

    HeldChildren(Declarations<?, ?> controller, ForegroundDeletions foreground) {
        this.selectors = controller.owned().stream()
                .map(WatchSelector::of)
                .filter(selector -> KINDS.contains(selector.kind()))
                .toList();
        this.foreground = foreground;
    }

    /**
     * Holds the children that only the resource owns, and releases those that it has given up. Tells whether that took a write.
     *
     * @param finalizers those that the resource has now
     */
    boolean hold(PlanRun<?, ?> run, Collection<String> finalizers) {
        Meta resource = run.from().meta();
        if ((foreground.finalizers().isEmpty() && !LeftChildren.areWantedBy(run.from())) || resource.deleting()) {
            return false;
        }
        Optional<CleanupHold> wanted = foreground.finalizers().stream()
                .filter(finalizers::contains)
                .reduce((_, later) -> later)
                .map(finalizer -> new CleanupHold(resource.uid(), finalizer));
        Map<ObjectRef, StoredObject> children = findChildren(run);
        boolean changed = false;
        for (ObjectRef target : run.attempt().written()) {
            children.remove(target); // the caches may not show this plan's writes yet
            JsonObject json = run.attempt().result(target).orElseGet(JsonObject::new);
            if (!json.isEmpty() && isSelected(selectors, target, json)) {
                children.put(target, StoredObject.of(json));
            } else if (CleanupHold.of(json)
                    .filter(hold -> foreground.finalizers().contains(hold.finalizer()))
                    .isPresent()) {
                // it has left the selection, so no later plan would find it
                changed |= release(run, target, StoredObject.of(json), resource.uid(), /* ownsAgain= */ false);
            }
        }
        for (var child : children.entrySet()) {
            List<String> owners = child.getValue().owners();
            Optional<String> finalizer = findFinalizer(child.getValue(), resource);
            boolean owned = owners.contains(resource.uid());
            if (finalizer.isPresent() && !owned) {
                // a deletion in the foreground, which the cache may not show yet, removes the reference too
                run.objects().requireOwner(run.attempt(), run.from(), /* doubtful= */ true);
                changed |= release(run, child.getKey(), child.getValue(), resource.uid(), /* ownsAgain= */ false);
            } else if (owned
                    && finalizer.isEmpty()
                    && owners.stream()
                                    .filter(owner -> CleanupHold.readUid(owner).equals(owner))
                                    .count()
                            == 1) {
                changed |= (wanted.isPresent() && needsHold(child.getKey(), child.getValue()))
                        ? write(
                                run,
                                child.getKey(),
                                child.getValue(),
                                resource.uid(),
                                wanted.get(),
                                /* ownsAgain= */ false)
                        : releaseFromFormerOwner(run, child.getKey(), child.getValue());
            }
        }
        return changed;
    }

    private static boolean needsHold(ObjectRef target, StoredObject child) {
        return !target.kind().equals(SETS)
                || (child.hasContent()
                        && Json.text(child.json(), "spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted")
                                .equals("Delete"));
    }

    /** Ends the hold that an earlier resource has left on a child, which this resource has taken back. */
    private boolean releaseFromFormerOwner(PlanRun<?, ?> run, ObjectRef target, StoredObject child) {
        Optional<String> former = child.owners().stream()
                .map(CleanupHold::readUid)
                .filter(uid -> !uid.equals(run.from().meta().uid()))
                .findFirst();
        return former.isPresent() && release(run, target, child, former.get(), /* ownsAgain= */ false);
    }

    private static boolean isSelected(List<WatchSelector> selectors, ObjectRef target, JsonObject object) {
        return selectors.stream()
                .anyMatch(selector -> selector.kind().equals(target.kind()) && selector.matches(object));
    }

    /**
     * Ends the holds of orphans, and those for other finalizers than these, and tells whether that took a write.
     *
     * @param finalizers those that the resource is about to have
     */
    boolean release(PlanRun<?, ?> run, Collection<String> finalizers) {
        Meta resource = run.from().meta();
        Cascade cascade = findCascade(run);
        boolean cleans = resource.deleting() && foreground.finalizers().stream().anyMatch(finalizers::contains);
        if (cleans && cascade != Cascade.ORPHAN) {
            return false;
        }
        List<WatchSelector> needed = resource.deleting() ? foreground.findOwnedFor(finalizers) : List.of();
        boolean changed = false;
        for (var entry : findChildren(run).entrySet()) {
            StoredObject child = entry.getValue();
            boolean ends;
            if (hasLostOwner(child, resource) && cascade != Cascade.FOREGROUND) {
                ends = cascade == Cascade.ORPHAN;
            } else {
                ends = !cleans
                        && findFinalizer(child, resource)
                                .filter(finalizer -> !finalizers.contains(finalizer))
                                .isPresent()
                        && !isNeeded(run, needed, entry.getKey(), child);
            }
            if (ends) {
                changed |= release(run, entry.getKey(), child, resource.uid(), cascade == Cascade.FOREGROUND);
            }
        }
        return changed;
    }

    private static boolean hasLostOwner(StoredObject child, Meta resource) {
        return resource.deleting()
                && !child.owners().contains(resource.uid())
                && findFinalizer(child, resource).isPresent();
    }

    /**
     * Called before a step of a cleanup. If the step sets the owners of a held child, the hold ends first. Otherwise that child could not be told from one
     * whose reference the garbage collector has removed.
     *
     * @throws StepRefusedException if the step would delete a child that may be an orphan
     * @throws StaleObservationException if a hold has ended
     */
    void prepare(PlanRun<?, ?> run, Step step) {
        Meta resource = run.from().meta();
        if (!resource.deleting() || !(step instanceof Step.Delete || setsOwners(step))) {
            return;
        }
        Optional<ObjectRef> target =
                run.objects().targets().namedBy(List.of(step), resource).findFirst();
        StoredObject child = target.map(findChildren(run)::get).orElse(null);
        if (child == null || child.deleting()) {
            return;
        }
        if (step instanceof Step.Delete) {
            if (hasLostOwner(child, resource) && findCascade(run) == Cascade.UNKNOWN) {
                throw new StepRefusedException(
                        StepRefusedException.IN_DOUBT,
                        "the object may be meant to stay, because no operator has seen how the resource was deleted. Delete"
                                + " the resource again: with --cascade=orphan to keep the object, or with --cascade=foreground");
            }
        } else if (findFinalizer(child, resource).isPresent()
                && !awaitsGarbageCollector(run)
                && release(run, target.orElseThrow(), child, resource.uid(), /* ownsAgain= */ false)) {
            throw new StaleObservationException(target.orElseThrow() + " is no longer held");
        }
    }

    private static boolean setsOwners(Step step) {
        if (step instanceof Step.Patch change) {
            return Json.object(Codec.SHARED.encodePatch(change.patch()), "metadata")
                    .has("ownerReferences");
        }
        return step instanceof Step.Apply apply
                && Owners.references(Codec.SHARED.encodeObject(apply.object())).isEmpty();
    }

    private boolean release(PlanRun<?, ?> run, ObjectRef target, StoredObject child, String uid, boolean ownsAgain) {
        return write(run, target, child, uid, null, ownsAgain);
    }

    /** Tells whether another controller owns a child, and has yet to end its cleanup. That controller then ends the hold. */
    private static boolean isNeeded(
            PlanRun<?, ?> run, List<WatchSelector> needed, ObjectRef target, StoredObject child) {
        return !needed.isEmpty()
                && run.objects()
                        .writer()
                        .find(target, child.uid())
                        .filter(json -> isSelected(needed, target, json))
                        .isPresent();
    }

    /**
     * Tells whether the garbage collector is about to remove the reference to the resource from a held child. It does that without a precondition, so a
     * child that was released just before would be left without any owner.
     */
    boolean awaitsGarbageCollector(PlanRun<?, ?> run) {
        Meta resource = run.from().meta();
        return resource.finalizers().contains(ForegroundDeletions.FINALIZER)
                && findChildren(run).values().stream()
                        .anyMatch(child -> !child.deleting()
                                && child.owners().contains(resource.uid())
                                && findFinalizer(child, resource).isPresent());
    }

    /** Stores that the resource is deleted in the foreground, because the operator may restart during a long backup. */
    boolean rememberForeground(PlanRun<?, ?> run) {
        Meta resource = run.from().meta();
        return findCascade(run) == Cascade.FOREGROUND
                && findChildren(run).values().stream()
                        .anyMatch(child -> findFinalizer(child, resource).isPresent())
                && run.objects().remember(run.attempt(), CleanupHold.FOREGROUND, resource.uid(), run.from());
    }

    private Cascade findCascade(PlanRun<?, ?> run) {
        return run.from().meta().deleting() && !selectors.isEmpty()
                ? foreground.findCascade(StoredObject.of(run.from().object()))
                : Cascade.UNKNOWN;
    }

    /** The cached children of these kinds that the resource owns, or that are held for it. */
    private Map<ObjectRef, StoredObject> findChildren(PlanRun<?, ?> run) {
        Meta resource = run.from().meta();
        var children = new LinkedHashMap<ObjectRef, StoredObject>();
        for (WatchSelector selector : selectors) {
            Caches.KindCache cache = run.objects().caches().of(selector);
            var found = new ArrayList<>(cache.ownedBy(resource.key(), resource.uid()));
            for (String finalizer : foreground.allFinalizers()) {
                found.addAll(cache.ownedBy(resource.key(), new CleanupHold(resource.uid(), finalizer).format()));
            }
            found.forEach(child -> children.put(new ObjectRef(selector.kind(), child.key()), child));
        }
        return children;
    }

    /** The finalizer of the resource for which a child is held. */
    private static Optional<String> findFinalizer(StoredObject child, Meta resource) {
        String start = new CleanupHold(resource.uid(), "").format();
        return child.owners().stream()
                .filter(owner -> owner.startsWith(start))
                .map(owner -> owner.substring(start.length()))
                .findFirst();
    }

    /**
     * Gives a child a hold, or with null removes it.
     *
     * @param uid that of the resource whose hold it is
     * @param ownsAgain whether a child that is still held gets back its reference to the resource
     */
    private boolean write(
            PlanRun<?, ?> run,
            ObjectRef target,
            StoredObject child,
            String uid,
            @Nullable CleanupHold hold,
            boolean ownsAgain) {
        if (child.deleting()) {
            return false;
        }
        Writer writer = run.objects().writer();
        JsonObject live = writer.find(target, child.uid())
                .filter(json -> hold == null
                        ? CleanupHold.of(json)
                                .filter(own -> own.uid().equals(uid))
                                .isPresent()
                        : Owners.include(json, uid))
                .orElse(null);
        if (live == null) {
            return false;
        }
        var owners = new JsonArray();
        Owners.references(live).forEach(owners::add);
        if (hold != null) {
            owners.add(referTo(target, live));
        } else if (ownsAgain && owners.isEmpty()) {
            owners.add(Codec.SHARED.encode(run.from().seen().ownerReference()));
        }
        var annotations = new JsonObject();
        annotations.addProperty(CleanupHold.ANNOTATION, hold == null ? null : hold.format());
        var meta = new JsonObject();
        meta.addProperty("resourceVersion", Json.resourceVersion(live));
        meta.add("annotations", annotations);
        meta.add("ownerReferences", owners.isEmpty() ? null : owners);
        run.attempt().checkMayWrite();
        try {
            writer.mergePatch(run.attempt(), target, Json.with(new JsonObject(), "metadata", meta));
            return true;
        } catch (ApiException e) {
            if (!e.conflict() && !e.notFound()) {
                throw e;
            }
            writer.unknown(run.attempt(), target);
            throw new StaleObservationException(e.status());
        }
    }

    private static JsonObject referTo(ObjectRef target, JsonObject object) {
        var reference = new JsonObject();
        reference.addProperty("apiVersion", target.kind().apiVersion());
        reference.addProperty("kind", target.kind().kind());
        reference.addProperty("name", target.key().name());
        reference.addProperty("uid", Json.uid(object));
        return reference;
    }
}
