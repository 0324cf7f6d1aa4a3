package io.operatorlib.internal.engine.objects;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.LiveOrder;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.fields.SpecComparison;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.pods.HeldPods;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.pods.PodAccess;
import io.operatorlib.internal.pods.Revision;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.spi.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.slf4j.Logger;

/**
 * Applies a workload whose replicas belong to an autoscaler, a StatefulSet that may be replaced, or the Job of a rollout.
 *
 * <p><b>Flow.</b> A replacement: the apply is refused for an immutable field → a dry run shows that the new StatefulSet is
 * valid → remember the autoscaler's replicas → {@linkplain HeldPods hold the pods} → delete the StatefulSet without them →
 * create it when it is gone.
 *
 * <p><b>Guarantees.</b> The replicas of an autoscaled workload never change by a write of the operator, except from its own 0.
 */
public final class WorkloadApplier<S, T> {
    /** Marks a 0 that the operator applies only because somebody else has set it. */
    private static final String KEPT = "operatorlib.io/kept-replicas";

    /** Each claim takes a request. If any pod of a StatefulSet has got a volume, one of its first pods has. */
    private static final int MOST_ORDINALS = 10;

    private static final Logger LOG = Loggers.get(WorkloadApplier.class);

    private final ObjectWriter objects;
    private final Writer writer;
    private final Scheduler scheduler;
    private final PodAccess pods;

    public WorkloadApplier(ObjectWriter objects, Writer writer, Scheduler scheduler) {
        this.objects = objects;
        this.writer = writer;
        this.scheduler = scheduler;
        this.pods = new PodAccess(writer.client(), scheduler);
    }

    /** Tells whether an object is the Job of a rollout. */
    public static boolean isJob(KubernetesObject object) {
        return object instanceof V1Job && Revision.of(object).isPresent();
    }

    /** Creates the Job of a rollout. One that has lost its owner is adopted with the input that it has. */
    public boolean run(ReconcileAttempt attempt, KubernetesObject job, Snapshot<S, T> from) {
        DesiredObject desired = objects.desired(job, from);
        Optional<JsonObject> live = objects.live(attempt, desired.target());
        if (live.isEmpty()) {
            writer.unstable().checkRun(attempt.key(), desired, scheduler.nanoTime());
            boolean created = objects.apply(attempt, job, desired, live, from);
            writer.unstable().ran(attempt.key(), desired, attempt.began());
            attempt.result(desired.target())
                    .filter(stored -> Json.at(stored, "metadata", "annotations", Revision.SUBMITTED) == null
                            && !SpecComparison.matches(desired.json(), stored))
                    .ifPresent(stored -> recordSubmitted(attempt, desired.target(), Json.uid(stored), job));
            return created;
        }
        if (Owners.include(live.get(), from.meta().uid())) {
            return objects.apply(attempt, job, desired, live, from);
        }
        JsonObject annotations = Json.object(desired.json(), "metadata", "annotations");
        LiveOrder.keep(desired.json(), live.get());
        if (!SpecComparison.matches(desired.json(), live.get())) {
            desired.json().add("spec", Json.object(live.get(), "spec").deepCopy());
        }
        for (String name : JobRun.ORIGIN) {
            JsonElement stored = Json.at(live.get(), "metadata", "annotations", name);
            if (annotations.remove(name) != null && stored != null) {
                annotations.add(name, stored);
            }
        }
        if (objects.apply(attempt, job, desired, live, from)) {
            throw new StaleObservationException(desired.target() + " has been adopted, and is not observed yet");
        }
        return false;
    }

    /** Notes the spec that was sent on a Job that a webhook has changed. Otherwise the Job would look like that of an earlier plan. */
    private void recordSubmitted(ReconcileAttempt attempt, ObjectRef target, String uid, KubernetesObject job) {
        var meta = Map.of("uid", uid, "annotations", Map.of(Revision.SUBMITTED, Revision.hashSubmitted(job)));
        try {
            writer.mergePatch(attempt, target, Codec.SHARED.encodePatch(Map.of("metadata", meta)));
        } catch (ApiException e) {
            // the Job runs, and the annotation only prevents a warning
            LOG.debug("a Job was not annotated object=\"{}\" problem=\"{}\"", target, e.status());
        }
    }

    /** Warns of an apply that restarts or stops pods, probably by accident. */
    static void warnOfAccidents(DesiredObject desired, JsonObject live, String applier) {
        if (!desired.target().kind().group().equals("apps")) {
            return;
        }
        SpecComparison.findReordering(desired.json(), live)
                .ifPresent(problem -> LOG.warn(
                        "the order of a list has changed object=\"{}\" problem=\"{}\"", desired.target(), problem));
        if (Json.at(desired.json(), "spec", "replicas") == null
                && WorkloadProgress.replicas(live) > 1
                && appliesReplicas(live, applier).orElse(false)) {
            LOG.warn(
                    "an apply without replicas resets them to one, apply a Rollout to keep them object=\"{}\"",
                    desired.target());
        }
    }

    /** Carries out the step, and tells whether it changed something. */
    public boolean apply(ReconcileAttempt attempt, Step.ApplyWorkload step, Snapshot<S, T> from) {
        DesiredObject desired = objects.desired(step.object(), from);
        String memory = objects.keyOf("replicas", desired.target().key(), from);
        Optional<JsonObject> live = objects.live(attempt, desired.target());
        if (step.replaceable()
                && !from.meta().deleting()
                && live.filter(Json::deleting).isPresent()) {
            throw replacing();
        }
        if (step.autoscaled()) {
            desired = withPresentReplicas(desired, live, objects.remembered(attempt, memory, from));
        }
        boolean changed;
        try {
            changed = objects.apply(attempt, step.object(), desired, live, from);
        } catch (ApiException e) {
            if (!step.replaceable() || live.isEmpty() || !needsReplacement(e, desired, live.get(), from.meta())) {
                throw e;
            }
            checkClaimTemplates(desired.json(), live.get());
            checkSuccessor(desired);
            if (step.autoscaled() && !isOwnZero(live.get())) {
                objects.remember(attempt, memory, Long.toString(WorkloadProgress.replicas(live.get())), from);
            }
            holdPods(attempt, live.get(), from);
            objects.deleteUnchanged(attempt, desired.target(), live.get(), DeletionPropagation.ORPHAN);
            throw replacing();
        }
        return objects.remember(attempt, memory, null, from) || changed;
    }

    /**
     * The API server resets a field that its last manager stops applying. So the present value is applied, to the version that
     * has it, until the autoscaler takes the field by changing it.
     */
    public DesiredObject withPresentReplicas(
            DesiredObject desired, Optional<JsonObject> live, Optional<String> beforeReplacement) {
        JsonObject spec = Json.object(desired.json(), "spec");
        if (live.isEmpty()) {
            beforeReplacement.ifPresent(replicas -> keepReplicas(desired, Long.parseLong(replicas)));
            return desired;
        }
        if (!appliesReplicas(live.get(), writer.applier()).orElse(true)) {
            spec.remove("replicas");
            return desired;
        }
        if (isOwnZero(live.get())) {
            spec.addProperty("replicas", WorkloadProgress.replicas(desired.json()));
        } else {
            keepReplicas(desired, WorkloadProgress.replicas(live.get()));
        }
        return desired.onlyFor(live.get());
    }

    private static void keepReplicas(DesiredObject desired, long replicas) {
        Json.object(desired.json(), "spec").addProperty("replicas", replicas);
        if (replicas == 0) {
            Json.object(desired.json(), "metadata", "annotations").addProperty(KEPT, "0");
        }
    }

    /** A HorizontalPodAutoscaler does not scale up from 0. */
    private boolean isOwnZero(JsonObject live) {
        return WorkloadProgress.replicas(live) == 0
                && appliesReplicas(live, writer.applier()).orElse(false)
                && Json.at(live, "metadata", "annotations", KEPT) == null;
    }

    /** Empty if the controller has never applied the workload. */
    private static Optional<Boolean> appliesReplicas(JsonObject live, String applier) {
        return ManagedFields.applied(live, applier)
                .map(entry -> Json.at(ManagedFields.fields(entry), "f:spec", "f:replicas") != null);
    }

    private void holdPods(ReconcileAttempt attempt, JsonObject set, Snapshot<S, T> from) {
        // the step that releases a pod reads it first
        var all = pods.ifAllowed(
                "get",
                PodAccess.PODS,
                Json.key(set).namespace(),
                () -> pods.list(set).orElse(List.of()));
        for (JsonObject pod : all.orElse(List.of())) {
            var target = new ObjectRef(PodAccess.PODS, Json.key(pod));
            try {
                HeldPods.hold(pod, set, from.seen().ownerReference())
                        .ifPresent(patch -> pods.ifAllowed(
                                "patch",
                                target.kind(),
                                target.key().namespace(),
                                () -> writer.mergePatch(attempt, target, patch)));
            } catch (ApiException e) {
                throw e.conflict() || e.notFound() ? new StaleObservationException(e.status()) : e;
            }
        }
    }

    /** With another selector, the successor would not adopt the pods, and could not create its own under their names. */
    private static boolean needsReplacement(ApiException e, DesiredObject desired, JsonObject live, Meta resource) {
        return e.immutable()
                && !resource.deleting()
                // the apply was sent, so the resource owns the StatefulSet or may adopt it
                && Owners.include(desired.json(), resource.uid())
                && Json.equal(Json.at(live, "spec", "selector"), Json.at(desired.json(), "spec", "selector"));
    }

    /** Each claim is named after its template. So after a rename, every pod that restarts would get an empty volume. */
    private void checkClaimTemplates(JsonObject desired, JsonObject live) {
        List<String> kept = listClaimTemplates(desired);
        for (String name : listClaimTemplates(live)) {
            if (!kept.contains(name) && mayHaveData(live, name)) {
                throw new StepRefusedException(
                        StepRefusedException.INVALID,
                        "the StatefulSet is not replaced, because its pods would lose the data of the claim template "
                                + name
                                + ". If they are to run without it, delete the StatefulSet with --cascade=orphan");
            }
        }
    }

    /** Claims that are still pending have no data, so the revert of a mistyped StorageClass may drop their template. */
    private boolean mayHaveData(JsonObject set, String template) {
        ResourceKey key = Json.key(set);
        long first = Json.number(0, set, "spec", "ordinals", "start");
        long count = Math.clamp(WorkloadProgress.replicas(set), 1, MOST_ORDINALS);
        return pods.ifAllowed(
                        "get",
                        PodAccess.CLAIMS,
                        key.namespace(),
                        () -> LongStream.range(first, first + count)
                                .mapToObj(pod ->
                                        new ResourceKey(key.namespace(), template + "-" + key.name() + "-" + pod))
                                .flatMap(claim -> writer.client().find(PodAccess.CLAIMS, claim).stream())
                                .anyMatch(claim ->
                                        !Json.text(claim, "status", "phase").equals("Pending")))
                .orElse(true);
    }

    private static List<String> listClaimTemplates(JsonObject set) {
        return Json.objects(set, "spec", "volumeClaimTemplates").stream()
                .map(template -> Json.text(template, "metadata", "name"))
                .toList();
    }

    /** The API server looks at the name only after validation and admission. */
    private void checkSuccessor(DesiredObject desired) {
        ObjectRef target = desired.target();
        try {
            writer.client().dryRun().create(target.kind(), target.key().namespace(), desired.json(), writer.applier());
        } catch (ApiException e) {
            if (e.quotaExceeded()) {
                // the deletion may free no room, and then the pods would have no controller
                throw new StepRefusedException(
                        StepRefusedException.FORBIDDEN,
                        e.status()
                                + ". To replace the StatefulSet, raise the quota by one, or delete it with --cascade=orphan");
            }
            if (!e.alreadyExists()) {
                throw e;
            }
        }
    }

    private static StepRefusedException replacing() {
        return new StepRefusedException(
                StepRefusedException.REPLACING, "the StatefulSet is created again when the former one is deleted");
    }
}
