package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.steps.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The claims to which a plain Job can write. They get a mark before the Job's success is recorded, so a claim without it has replaced another one.
 *
 * <p><b>Guarantees.</b> Only a user's empty mark repeats the Job. Nothing else tells an import, which the new claim needs, from a backup, which would
 * overwrite the last good one with an empty volume.
 *
 * <p><b>Limits.</b> Only the claims count that the resource owns or that its plan applies, because the operator may lack the permission to annotate others.
 */
final class MountedClaims {
    private static final String SUCCEEDED = "succeeded";

    private final PlanRun<?, ?> run;
    private final String annotation;

    /** An empty object stands for a claim that the plan has yet to create. */
    private final Map<ObjectRef, JsonObject> claims = new LinkedHashMap<>();

    /** @param record the key of the Job's record, which is also that of the mark */
    MountedClaims(PlanRun<?, ?> run, JsonObject job, String record) {
        this.run = run;
        this.annotation = Remembered.MARK_PREFIX + record;
        if (run.from().meta().deleting()) {
            return; // a cleanup may delete the claims after its Job
        }
        JsonObject pod = Json.object(job, "spec", "template", "spec");
        for (JsonObject volume : Json.objects(pod, "volumes")) {
            String name = Json.text(volume, "persistentVolumeClaim", "claimName");
            if (!name.isEmpty() && !isReadOnly(volume, pod)) {
                var target = new ObjectRef(
                        FinishedJobs.CLAIMS, new ResourceKey(Json.key(job).namespace(), name));
                find(target).ifPresent(claim -> claims.put(target, claim));
            }
        }
    }

    private static boolean isReadOnly(JsonObject volume, JsonObject pod) {
        List<JsonObject> mounts = Stream.of("initContainers", "containers")
                .flatMap(field -> Json.objects(pod, field).stream())
                .flatMap(container -> Json.objects(container, "volumeMounts").stream())
                .filter(mount -> Json.text(mount, "name").equals(Json.text(volume, "name")))
                .toList();
        return Json.flag(volume, "persistentVolumeClaim", "readOnly")
                || (!mounts.isEmpty() && mounts.stream().allMatch(mount -> Json.flag(mount, "readOnly")));
    }

    /** Empty for a claim that does not count. */
    private Optional<JsonObject> find(ObjectRef target) {
        Optional<JsonObject> known = run.attempt().hasWritten(target)
                ? run.attempt().result(target)
                : run.objects().caches().holding(target.kind()).stream()
                        .filter(cache -> cache.selector().seenAs() == JsonObject.class)
                        .flatMap(cache -> cache.get(target.key()).flatMap(cache::withContent).stream())
                        .findFirst()
                        .map(StoredObject::json);
        if (known.filter(claim -> Owners.include(claim, run.from().meta().uid())
                        && run.pruner().isWatched(target.kind(), target.key(), () -> claim))
                .isPresent()) {
            return known;
        }
        List<Step> applies = run.tree().singles().stream()
                .filter(Step.Apply.class::isInstance)
                .toList();
        return run.objects().targets().namedBy(applies, run.from().meta()).anyMatch(target::equals)
                ? known.or(() -> run.objects().live(run.attempt(), target)).or(() -> Optional.of(new JsonObject()))
                : Optional.empty();
    }

    /** Marks the claims that existed when a Job succeeded. */
    void mark(JsonObject job) {
        String end = Json.text(job, "status", "completionTime");
        for (var entry : claims.entrySet()) {
            JsonObject claim = entry.getValue();
            boolean isYounger = !end.isEmpty()
                    && Json.text(claim, "metadata", "creationTimestamp").compareTo(end) > 0;
            if (!claim.isEmpty() && !isYounger && !readMark(claim).equals(Optional.of(SUCCEEDED))) {
                var marks = new TreeMap<String, @Nullable String>();
                findForgottenMarks(claim).forEach(name -> marks.put(name, null));
                marks.put(annotation, SUCCEEDED);
                new FinishedJobs(run).annotate(entry.getKey(), Json.uid(claim), marks);
                entry.setValue(run.attempt().result(entry.getKey()).orElseGet(JsonObject::new));
            }
        }
    }

    /** The marks of Jobs that have no record any more. Jobs with ever new names would fill the claim's annotations with them. */
    private List<String> findForgottenMarks(JsonObject claim) {
        if (Owners.references(claim).size() != 1
                || !Owners.include(claim, run.from().meta().uid())) {
            return List.of(); // another resource may have their records
        }
        return Json.object(claim, "metadata", "annotations").keySet().stream()
                .filter(name -> name.startsWith(Remembered.MARK_PREFIX + JobRun.SUCCESS + "."))
                .filter(name -> {
                    String key = name.substring(Remembered.MARK_PREFIX.length());
                    return Remembered.isAboutChild(key)
                            && run.objects()
                                    .remembered(run.attempt(), key, run.from())
                                    .isEmpty();
                })
                .toList();
    }

    /** Tells whether a user has asked for the Job to run again. */
    boolean askForJob() {
        return claims.values().stream().anyMatch(claim -> readMark(claim).equals(Optional.of("")));
    }

    /**
     * The progress of a Job whose success is recorded.
     *
     * @throws StepRefusedException if a user has to say what a claim needs
     */
    WorkloadProgress confirmSuccess() {
        for (var entry : claims.entrySet()) {
            String claim = "the PersistentVolumeClaim " + entry.getKey().key().name();
            if (entry.getValue().isEmpty()) {
                return WorkloadProgress.underWay(claim + " does not exist");
            }
            if (readMark(entry.getValue()).filter(mark -> !mark.isEmpty()).isEmpty()) {
                throw new StepRefusedException(
                        StepRefusedException.OBJECT_LOST,
                        "the Job has succeeded, but " + claim
                                + " has no mark of that, so it may be a new one. To run the Job again, annotate the claim with "
                                + annotation + "='' (an empty value). Otherwise annotate it with " + annotation + "="
                                + SUCCEEDED);
            }
        }
        return WorkloadProgress.SUCCEEDED;
    }

    private Optional<String> readMark(JsonObject claim) {
        return Optional.ofNullable(Json.at(claim, "metadata", "annotations", annotation))
                .map(JsonElement::getAsString);
    }
}
