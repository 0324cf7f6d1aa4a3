package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.PendingMark;
import io.operatorlib.internal.pods.WorkloadProgress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Moves the {@link PendingMark} of each successful Job to its claims, before any step runs. The plan may stop before the Job's own step,
 * or may prune the Job, and the next import would then overwrite the data.
 */
record FinishedJobs(PlanRun<?, ?> run) {
    private static final KindRef CLAIMS = BuiltInKinds.of(V1PersistentVolumeClaim.class);

    /** @throws StaleObservationException if there was such a Job, because the plan was made without its mark */
    void markClaims() {
        Caches caches = run.objects().caches();
        if (caches.holding(CLAIMS).isEmpty()) {
            return;
        }
        List<JsonObject> jobs = caches.holding(ChildRecords.JOBS).stream()
                .filter(cache -> cache.selector().seenAs() == JsonObject.class)
                .flatMap(cache -> cache
                        .ownedBy(run.from().key(), run.from().meta().uid())
                        .stream()
                        .flatMap(job -> cache.withContent(job).stream()))
                .map(StoredObject::json)
                .toList();
        for (JsonObject job : jobs) {
            Optional<PendingMark> mark = PendingMark.of(job);
            if (mark.isPresent() && WorkloadProgress.of("Job", job).complete()) {
                move(mark.get(), job);
                throw new StaleObservationException("the claims of the Job " + Json.key(job) + " were marked");
            }
        }
    }

    private void move(PendingMark mark, JsonObject job) {
        mark.claims()
                .forEach((name, uid) -> annotate(
                        new ObjectRef(CLAIMS, new ResourceKey(Json.key(job).namespace(), name)),
                        uid,
                        Remembered.MARK_PREFIX + mark.key(),
                        mark.text()));
        annotate(new ObjectRef(ChildRecords.JOBS, Json.key(job)), Json.uid(job), PendingMark.ANNOTATION, null);
    }

    private void annotate(ObjectRef target, String uid, String name, @Nullable String value) {
        Writer writer = run.objects().writer();
        if (writer.find(target, uid).isEmpty()) {
            writer.gone(run.attempt(), target, uid);
            return;
        }
        var meta = Map.of("uid", uid, "annotations", Collections.singletonMap(name, value));
        run.attempt().checkMayWrite();
        writer.mergePatch(run.attempt(), target, Codec.SHARED.encodePatch(Map.of("metadata", meta)));
    }
}
