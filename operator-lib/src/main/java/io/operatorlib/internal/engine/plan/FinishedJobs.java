package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.objects.JobRecord;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.pods.PendingMark;
import io.operatorlib.internal.pods.Revision;
import io.operatorlib.internal.pods.WorkloadProgress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Stores the success of Jobs whose own steps may never do that, because the plan stops before them, or no longer has them. */
record FinishedJobs(PlanRun<?, ?> run) {
    static final KindRef CLAIMS = BuiltInKinds.of(V1PersistentVolumeClaim.class);

    /**
     * Moves the {@link PendingMark} of each successful Job to its claims, before any step runs. The plan may prune the Job, and the next import would then
     * overwrite the data.
     *
     * @throws StaleObservationException if there was such a Job, because the plan was made without its mark
     */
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
                        Map.of(Remembered.MARK_PREFIX + mark.key(), mark.text())));
        annotate(
                new ObjectRef(ChildRecords.JOBS, Json.key(job)),
                Json.uid(job),
                Collections.singletonMap(PendingMark.ANNOTATION, null));
    }

    /** Gives each successful plain Job that the steps have not dealt with its record and its TTL. Tells whether there was one. */
    boolean recordLeftOut() {
        Meta resource = run.from().meta();
        boolean changed = false;
        for (Caches.KindCache cache : run.objects().caches().holding(ChildRecords.JOBS)) {
            for (StoredObject job : cache.ownedBy(resource.key(), resource.uid())) {
                changed |= !resource.deleting() && !job.deleting() && record(cache, job);
            }
        }
        return changed;
    }

    private boolean record(Caches.KindCache cache, StoredObject cached) {
        ObjectWriter objects = run.objects();
        var target = new ObjectRef(ChildRecords.JOBS, cached.key());
        if (run.attempt().hasWritten(target) || !run.records().isTracked(run.attempt(), target, run.from())) {
            return false;
        }
        String key = objects.keyOf(JobRun.SUCCESS, target.key(), run.from());
        if (objects.remembered(run.attempt(), key, run.from()).isPresent()
                && objects.targets()
                        .wantedBy(run.tree().singles(), run.from().meta())
                        .anyMatch(target::equals)) {
            return false; // the usual case, in which the Job need not be read
        }
        JsonObject job = (cache.selector().seenAs() == JsonObject.class
                        ? cache.withContent(cached).map(StoredObject::json)
                        : objects.writer().find(target, cached.uid()))
                .orElseGet(JsonObject::new);
        JobRecord.Pending pending = JobRecord.Pending.of(job).orElse(null);
        if (pending == null
                || Json.at(job, "metadata", "annotations", Revision.ANNOTATION) != null
                || !WorkloadProgress.of("Job", job).complete()) {
            return false;
        }
        run.attempt().checkMayWrite();
        new MountedClaims(run, job, key).mark(job);
        objects.remember(run.attempt(), key, pending.value(), run.from());
        var change = new TreeMap<String, Object>();
        change.put(
                "metadata",
                Map.of("uid", cached.uid(), "annotations", Collections.singletonMap(JobRecord.PENDING, null)));
        pending.ttl().ifPresent(ttl -> change.put("spec", Map.of("ttlSecondsAfterFinished", ttl)));
        patch(target, cached.uid(), change);
        return true;
    }

    /** A null value removes its annotation. */
    void annotate(ObjectRef target, String uid, Map<String, ?> annotations) {
        patch(target, uid, Map.of("metadata", Map.of("uid", uid, "annotations", annotations)));
    }

    private void patch(ObjectRef target, String uid, Map<String, ?> patch) {
        Writer writer = run.objects().writer();
        if (writer.find(target, uid).isEmpty()) {
            writer.gone(run.attempt(), target, uid);
            return;
        }
        run.attempt().checkMayWrite();
        writer.mergePatch(run.attempt(), target, Codec.SHARED.encodePatch(patch));
    }
}
