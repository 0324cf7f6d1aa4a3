package io.operatorlib.internal.engine.inference;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.Step;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.Revision;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.pods.WorkloadProgress.State;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the cluster shows about the Jobs and other objects that the steps of one plan concern. */
final class StepEvidence {
    private static final KindRef JOBS = BuiltInKinds.of(V1Job.class);

    private final ObjectWriter objects;
    private final ReconcileAttempt attempt;
    private final Snapshot<?, ?> from;

    StepEvidence(ObjectWriter objects, ReconcileAttempt attempt, Snapshot<?, ?> from) {
        this.objects = objects;
        this.attempt = attempt;
        this.from = from;
    }

    /** Tells whether a step creates, applies or keeps an owned Job that has not succeeded. */
    boolean hasUnfinishedJob(Step step) {
        if (step instanceof Step.Keep keep
                && keep.object() instanceof V1Job job
                && Revision.of(job).isPresent()
                && job.getMetadata().getUid() == null) {
            return true; // a rollout keeps its desired Job while that of another input has the name
        }
        return jobOf(step)
                .flatMap(job -> objects.live(attempt, job))
                .filter(job -> Owners.include(job, from.meta().uid()) && stateOf(job) != State.COMPLETE)
                .isPresent();
    }

    /** The Jobs that an earlier plan of the cleanup has created, and that still run. Later plans need not name them. */
    Stream<ObjectRef> findRunningCleanupJobs() {
        return objects.caches().holding(JOBS).stream()
                .filter(cache -> cache.selector().seenAs() == JsonObject.class)
                .flatMap(cache -> cache.ownedBy(from.key(), from.meta().uid()).stream()
                        .flatMap(job -> cache.withContent(job).stream()))
                .filter(job -> !job.deleting()
                        && DesiredObject.isFromCleanup(job.json(), from)
                        && stateOf(job.json()) == State.UNDER_WAY)
                .map(job -> new ObjectRef(JOBS, job.key()));
    }

    /** Tells whether a step deletes an object, patches one that is no child, or runs a Job that the live resource has never run. */
    boolean outlastsResource(Step step) {
        if (step instanceof Step.Delete || step instanceof Step.DeleteWithPropagation) {
            return !StepForms.replacesJob(step);
        }
        if (step instanceof Step.Patch || step instanceof Step.PatchItems) {
            return objects.targets()
                    .namedBy(List.of(step), from.meta())
                    .flatMap(this::cached)
                    .noneMatch(object -> object.owners().contains(from.meta().uid()));
        }
        return jobOf(step).filter(job -> !hasRun(job)).isPresent();
    }

    private boolean hasRun(ObjectRef job) {
        if (cached(job).findAny().isEmpty()) {
            return objects.remembered(attempt, objects.keyOf("job", job.key(), from), from)
                    .isPresent();
        }
        String deleted = Json.text(from.object(), "metadata", "deletionTimestamp");
        return deleted.isEmpty()
                || objects.live(attempt, job)
                        .filter(live -> stateOf(live) == State.COMPLETE || isCreatedBefore(live, deleted))
                        .isPresent();
    }

    /** The API server writes all timestamps in one format, so they can be compared as strings. */
    private static boolean isCreatedBefore(JsonObject object, String timestamp) {
        return Json.text(object, "metadata", "creationTimestamp").compareTo(timestamp) < 0;
    }

    private Stream<StoredObject> cached(ObjectRef object) {
        return objects.caches().holding(object.kind()).stream().flatMap(cache -> cache.get(object.key()).stream());
    }

    private Optional<ObjectRef> jobOf(Step step) {
        return objects.targets()
                .wantedBy(List.of(step), from.meta())
                .filter(object -> object.kind().equals(JOBS))
                .findFirst();
    }

    private static State stateOf(JsonObject job) {
        return WorkloadProgress.of("Job", job).state();
    }
}
