package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Meta;
import io.operatorlib.ObjectKind;
import io.operatorlib.ResourceKey;
import io.operatorlib.Step;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.caches.WatchSelector;
import io.operatorlib.internal.engine.fields.ManagedFields;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Deletes the children that a plan no longer contains.
 *
 * <p><b>Guarantees.</b> Only an object that this controller has applied, and that has no owner but the resource, is deleted, and
 * only in the version that showed both. Nothing is pruned while the resource is being deleted: its children may be meant to
 * stay as orphans.
 */
final class Pruner {
    /** Kinds of the core group whose deletion destroys data. */
    private static final Set<String> ONLY_IF_NAMED = Set.of("PersistentVolumeClaim", "PersistentVolume", "Namespace");

    private final Controller<?, ?> controller;
    private final StepRunner<?, ?> runner;
    private final StepTargets targets;
    private final Caches caches;
    private final Writer writer;

    /** An object, in any version of its kind. */
    private record Child(String group, String kind, ResourceKey key) {
        Child(KindRef kind, ResourceKey key) {
            this(kind.group(), kind.kind(), key);
        }
    }

    Pruner(Controller<?, ?> controller, StepRunner<?, ?> runner, StepTargets targets, Caches caches, Writer writer) {
        this.controller = controller;
        this.runner = runner;
        this.targets = targets;
        this.caches = caches;
        this.writer = writer;
    }

    /** Prunes, and tells whether anything was deleted. */
    boolean prune(ReconcileAttempt attempt, Step.Prune step, List<Step> plan, Meta resource) {
        if (resource.deleting()) {
            return false;
        }
        var planned = new HashSet<Child>();
        targets.namedBy(plan, resource).forEach(object -> {
            planned.add(new Child(object.kind(), object.key()));
            planned.add(
                    new Child(object.kind(), new ResourceKey("", object.key().name()))); // if it is cluster-scoped
        });
        boolean deleted = false;
        for (WatchSelector selector : selectors(step)) {
            for (StoredObject child : caches.of(selector).ownedBy(resource.key(), resource.uid())) {
                if (!child.deleting() && !planned.contains(new Child(selector.kind(), child.key()))) {
                    deleted |= prune(attempt, selector, child, resource);
                }
            }
        }
        return deleted;
    }

    private List<WatchSelector> selectors(Step.Prune step) {
        Stream<WatchSelector> owned = controller.owned().stream().map(WatchSelector::of);
        ObjectKind<?> only = step.kind();
        if (only == null) {
            return owned.filter(each -> !each.kind().group().isEmpty()
                            || !ONLY_IF_NAMED.contains(each.kind().kind()))
                    .toList();
        }
        var named = owned.filter(each -> each.kind().equals(KindRef.of(only))).toList();
        if (named.isEmpty()) {
            throw new IllegalArgumentException(
                    "the controller of " + controller.kind() + " does not own " + only.kind() + ": add .owns(...)");
        }
        return named;
    }

    private boolean prune(ReconcileAttempt attempt, WatchSelector selector, StoredObject child, Meta resource) {
        var target = new ObjectRef(selector.kind(), child.key());
        if (attempt.hasWritten(target)) {
            return false;
        }
        Optional<JsonObject> live = selector.seenAs() == JsonObject.class
                ? caches.of(selector).withContent(child).map(StoredObject::json)
                : writer.find(target, child.uid());
        if (live.isEmpty() || !isOurs(live.get(), resource)) {
            return false;
        }
        runner.deleteUnchanged(attempt, target, live.get(), DeletionPropagation.BACKGROUND);
        return true;
    }

    private boolean isOurs(JsonObject child, Meta resource) {
        if (Owners.references(child).size() != 1 || !Owners.include(child, resource.uid())) {
            return false;
        }
        // a former field manager does not tell which of several controllers of a kind has taken its place
        boolean alone = Collections.frequency(writer.managers().kinds(), KindRef.of(controller.kind())) == 1;
        return ManagedFields.applied(child, writer.applier()).isPresent()
                || (alone && !writer.managers().former(child).isEmpty());
    }
}
