package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredCleanup;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.StepName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores and removes the finalizers that a controller declares. Those of others are never changed. */
final class Finalizers<S, T> {
    private final Declarations<S, T> controller;
    private final List<DeclaredCleanup<S, T>> cleanups;
    private final Writer writer;

    Finalizers(Declarations<S, T> controller, Writer writer) {
        this.controller = controller;
        this.cleanups = controller.cleanups();
        this.writer = writer;
    }

    /** The first cleanup for which the deletion of a resource waits. */
    Optional<DeclaredCleanup<S, T>> findDue(Meta resource) {
        if (!resource.deleting()) {
            return Optional.empty();
        }
        return cleanups.stream()
                .filter(cleanup -> resource.finalizers().contains(cleanup.finalizer()))
                .findFirst();
    }

    /** The finalizers that a resource needs during its plan: those of others, and for a live resource those of the cleanups that apply to it. */
    Set<String> choose(Snapshot<S, T> from) {
        var all = new LinkedHashSet<>(from.meta().finalizers());
        if (from.meta().deleting()) {
            return all;
        }
        for (DeclaredCleanup<S, T> cleanup : cleanups) {
            if (cleanup.needed().test(from.seen())) {
                all.add(cleanup.finalizer());
            } else {
                all.remove(cleanup.finalizer());
            }
        }
        return all;
    }

    /** Gives a resource these finalizers, and tells whether that took a write. */
    boolean store(ReconcileAttempt attempt, Meta resource, Set<String> finalizers) {
        boolean changes = !finalizers.equals(Set.copyOf(resource.finalizers()));
        if (changes) {
            write(attempt, resource, finalizers);
        }
        return changes;
    }

    /** The end of the message of a cleanup that waits; empty for a live resource. */
    String describeWayOut(Meta resource) {
        List<String> all = held(resource).toList();
        if (all.size() > 1
                && cleanups.stream().anyMatch(cleanup -> cleanup.last() && all.contains(cleanup.finalizer()))) {
            // without only the first, the data would be deleted after a skipped backup
            return ". To delete the resource without the rest of its cleanup, remove the finalizers "
                    + String.join(" and ", all) + " at once";
        }
        return findDue(resource)
                .map(cleanup -> ". To delete the resource without the rest of its cleanup, remove the finalizer "
                        + cleanup.finalizer())
                .orElse("");
    }

    /** The failure of a step, with the way out if it blocks a deletion and no retry may help, as for a bucket that is not empty. */
    Failure explain(Meta resource, StepName step, Exception why) {
        Failure failure = Failure.of(step, why);
        if (why instanceof StepRefusedException own
                ? !own.heldBack()
                : findDue(resource).filter(DeclaredCleanup::last).isPresent()) {
            return failure.append(describeWayOut(resource)).soon();
        }
        String names = held(resource).collect(Collectors.joining(", "));
        if (names.isEmpty()
                || !(why instanceof ApiException refused)
                || !(failure.terminal() || refused.causedBy("NamespaceTerminating"))) {
            return failure;
        }
        String remedy = failure.terminal() ? "correct the spec, which is still possible, or " : "";
        return failure.append(
                ". To finish the deletion, " + remedy + "clean up by hand and remove the finalizer " + names);
    }

    /** The controller's finalizers for which a deletion waits. */
    private Stream<String> held(Meta resource) {
        return resource.deleting()
                ? resource.finalizers().stream().filter(controller.finalizers()::contains)
                : Stream.empty();
    }

    private void write(ReconcileAttempt attempt, Meta resource, Set<String> finalizers) {
        var target = new ObjectRef(KindRef.of(controller.kind()), resource.key());
        // the plan's own writes, such as a remembered value, are no reason to repeat its cleanup
        String version = attempt.result(target)
                .filter(written -> Json.number(0, written, "metadata", "generation") == resource.generation()
                        && Json.array(resource.finalizers()).equals(Json.at(written, "metadata", "finalizers")))
                .map(Json::resourceVersion)
                .orElse(resource.resourceVersion());
        // a merge patch replaces the whole list, so it must be the list that was read
        var meta = new JsonObject();
        meta.addProperty("uid", resource.uid());
        meta.addProperty("resourceVersion", version);
        meta.add("finalizers", Json.array(finalizers));
        try {
            JsonObject result = writer.mergePatch(attempt, target, Json.with(new JsonObject(), "metadata", meta));
            // if the patch ends the deletion, the API server stores nothing, and replies with the former version
            if (finalizers.isEmpty() && Json.resourceVersion(result).equals(version)) {
                writer.absent(attempt, target, resource.uid());
            }
        } catch (ApiException e) {
            if (e.conflict() || e.notFound()) {
                // until the cache has caught up, the same plan would be made and carried out again at once
                writer.unknown(attempt, target);
                throw new StaleObservationException(e.status());
            }
            throw e;
        }
    }
}
