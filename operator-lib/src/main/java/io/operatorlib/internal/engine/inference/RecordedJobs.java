package io.operatorlib.internal.engine.inference;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.fields.ManagedFields;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.kube.Remembered;
import io.operatorlib.internal.pods.WorkloadProgress;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Protects the Jobs whose start a remembered value records. Later plans leave such a Job out, and none would start it again.
 *
 * <p><b>Flow.</b> Annotate a Job that is planned together with a new value → prune neither it nor the objects that its pods name until it
 * has succeeded. The value does not wait for the success: a Job that disappears unseen would run twice.
 */
final class RecordedJobs {
    /** On a Job: the keys of the values. */
    private static final String RECORDED_BY = "operatorlib.io/recorded-by";

    static final KindRef JOBS = BuiltInKinds.of(V1Job.class);

    private final ObjectWriter objects;
    private final Writer writer;

    RecordedJobs(ObjectWriter objects, Writer writer) {
        this.objects = objects;
        this.writer = writer;
    }

    /** Annotates the Job that a step has applied or kept, if one of these new values may record it. */
    void mark(ReconcileAttempt attempt, Step step, List<Step.Remember> values, Snapshot<?, ?> from) {
        String keys = values.stream()
                .filter(value -> value.value() != null)
                .map(Step.Remember::key)
                .collect(Collectors.joining(","));
        if (keys.isEmpty()
                || from.meta().deleting()
                || objects.caches().holding(JOBS).isEmpty()) {
            return;
        }
        objects.targets()
                .wantedBy(List.of(step), from.meta())
                .filter(target -> target.kind().equals(JOBS))
                .forEach(target -> objects.live(attempt, target)
                        .filter(job -> Owners.include(job, from.meta().uid())
                                && ManagedFields.applied(job, writer.applier()).isPresent())
                        .filter(job -> readKeys(job).isEmpty()
                                && !WorkloadProgress.of("Job", job).complete())
                        .ifPresent(job -> annotate(attempt, target, Json.uid(job), keys)));
    }

    private void annotate(ReconcileAttempt attempt, ObjectRef job, String uid, String keys) {
        var meta = Map.of("uid", uid, "annotations", Map.of(RECORDED_BY, keys));
        try {
            writer.mergePatch(attempt, job, Codec.SHARED.encodePatch(Map.of("metadata", meta)));
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
            writer.unknown(attempt, job);
        }
    }

    private static String readKeys(JsonObject job) {
        return Json.text(job, "metadata", "annotations", RECORDED_BY);
    }

    static boolean isUnfinished(JsonObject job) {
        return !readKeys(job).isEmpty() && !WorkloadProgress.of("Job", job).complete();
    }

    /** Tells whether a child is this Job, or may be needed by its pods. */
    static boolean needs(JsonObject job, ObjectRef child) {
        return child.kind().equals(JOBS)
                ? child.key().equals(Json.key(job))
                : Json.object(job, "spec", "template", "spec")
                        .toString()
                        .contains(":\"" + child.key().name() + "\"");
    }

    static StepRefusedException explain(JsonObject job) {
        String state = WorkloadProgress.of("Job", job).state() == WorkloadProgress.State.FAILED
                ? " has failed, but its start is remembered: read its logs, and delete it"
                : " stays until it has succeeded, because its start is remembered. If it cannot start, read its Events, and delete it";
        String annotations = Stream.of(readKeys(job).split(",", -1))
                .map(key -> Remembered.PREFIX + key)
                .collect(Collectors.joining(" or "));
        return new StepRefusedException(
                StepRefusedException.WAITING,
                "Job " + Json.key(job).name() + state
                        + ". To run it again, then remove the annotation that records it from this resource: "
                        + annotations);
    }
}
