package io.operatorlib.internal.pods;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.engine.fields.SpecComparison;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Remembered;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Decides what a Job needs to run once for its input: a pure function of an observation.
 *
 * <p><b>Guarantees.</b> A Job counts only for the input with which it was created. It gets its TTL only when its success is
 * stored: otherwise it could disappear unseen, and would run again.
 */
public final class JobRun {
    private static final String SUCCESS = "job";

    /** The hash of the success and its {@link Revision#normal} form. Earlier releases know only the first. */
    private static final String ORDER = "job-order";

    /** The topics of the values that a resource remembers about a Job. */
    public static final List<String> TOPICS = List.of(SUCCESS, ORDER);

    private final Observed<?, ?> seen;
    private final V1Job desired;
    private final Revision revision;
    private final Optional<? extends KubernetesObject> live;
    private final String success;
    private final String order;

    /** Takes the desired Job with its annotation, and the observed one. */
    public JobRun(
            Observed<?, ?> seen,
            UnaryOperator<String> keyOfTopic,
            V1Job desired,
            Revision revision,
            Optional<? extends KubernetesObject> live) {
        this.seen = seen;
        this.desired = desired;
        this.revision = revision;
        this.live = live;
        this.success = keyOfTopic.apply(SUCCESS);
        this.order = keyOfTopic.apply(ORDER);
    }

    /** Tells whether an annotation of a resource is about the success of a Job. */
    public static boolean isRecord(String annotation) {
        return TOPICS.stream().anyMatch(topic -> annotation.startsWith(Remembered.annotation(topic) + "."));
    }

    public WorkloadProgress progress() {
        if (live.isEmpty()) {
            return hasSucceeded() ? WorkloadProgress.SUCCEEDED : WorkloadProgress.NOT_BEGUN;
        }
        KubernetesObject job = live.get();
        if (!revision.isIn(job, desired)) {
            return !hasUnknownInput(job)
                    ? WorkloadProgress.NOT_BEGUN
                    : WorkloadProgress.NOT_BEGUN.needing(
                            "the Job has another spec, and does not record its input. Delete it to run the desired one, or annotate it with "
                                    + Revision.ANNOTATION + "=" + revision.written() + " if it has done that work");
        }
        WorkloadProgress own = hasSucceeded() ? WorkloadProgress.SUCCEEDED : read(job);
        boolean idle = own.state() == WorkloadProgress.State.UNDER_WAY
                && Json.number(0, Codec.SHARED.encodeObject(job), "status", "ready") == 0;
        return idle && !revision.ofSpec() && !Revision.wasCreatedFrom(job, desired)
                ? own.needing("the Job has an earlier spec. Delete it if it does not start")
                : own;
    }

    /** Adds the next steps to a plan. */
    public <T> Plan<T> addTo(Plan<T> plan) {
        V1JobSpec spec = Objects.requireNonNull(
                desired.getSpec(), () -> "Job " + desired.getMetadata().getName() + " has no spec");
        if (live.isEmpty()) {
            return hasSucceeded() ? rememberOrder(plan, seen.remembered(success).orElseThrow()) : create(plan, spec);
        }
        KubernetesObject job = live.get();
        if (!revision.isIn(job, desired)) {
            return hasUnknownInput(job) ? plan.keep(desired) : unfinished(remove(plan, job));
        }
        if (Revision.of(job).isEmpty()) {
            return unfinished(plan.patch(
                    job, Map.of("metadata", Map.of("annotations", Map.of(Revision.ANNOTATION, revision.written())))));
        }
        if (!progress().complete()) {
            return plan.keep(job);
        }
        Plan<T> done = rememberOrder(plan, revision.written()).remember(success, revision.written());
        Integer ttl = spec.getTtlSecondsAfterFinished();
        return ttl == null ? done.keep(job) : done.patch(job, Map.of("spec", Map.of("ttlSecondsAfterFinished", ttl)));
    }

    private <T> Plan<T> create(Plan<T> plan, V1JobSpec spec) {
        var job = new V1Job().metadata(desired.getMetadata()).spec(spec);
        if (spec.getTtlSecondsAfterFinished() != null) {
            job.spec(Codec.SHARED
                    .decode(V1JobSpec.class, Codec.SHARED.encode(spec))
                    .ttlSecondsAfterFinished(null));
        }
        if (seen.remembered(success).isEmpty()) {
            return plan.forget(success).apply(job); // unit tests of reconcilers expect these two steps
        }
        // a Job that the API server refuses has not undone the work of the last one
        return revision.ofSpec() ? plan.apply(job).forget(success) : plan.apply(job);
    }

    /** Deletes the Job of another input, after recording what it has done. */
    private <T> Plan<T> remove(Plan<T> plan, KubernetesObject job) {
        Optional<String> input = Revision.of(job);
        if (input.isPresent() && !input.equals(seen.remembered(success))) {
            if (read(job).complete()) {
                plan = plan.remember(success, input.get());
            } else if (revision.ofSpec() && seen.remembered(success).isPresent()) {
                plan = plan.forget(success);
            }
        }
        Plan<T> deleted = plan.delete(job, DeletionPropagation.FOREGROUND);
        return Revision.compare(desired, job, SpecComparison::findReordering)
                .filter(any -> revision.ofSpec())
                .map(warning -> deleted.warningEvent(
                        "OrderChanged", "Job " + job.getMetadata().getName() + ": " + warning))
                .orElse(deleted);
    }

    /** A cleanup waits for the Jobs that its plan keeps. */
    private <T> Plan<T> unfinished(Plan<T> plan) {
        return seen.deleting() ? plan.keep(desired) : plan;
    }

    private <T> Plan<T> rememberOrder(Plan<T> plan, String hash) {
        if (!hash.equals(revision.normal())) {
            return plan.remember(order, hash + "=" + revision.normal());
        }
        return seen.remembered(order).isPresent() ? plan.forget(order) : plan;
    }

    private boolean hasSucceeded() {
        return seen.remembered(success)
                .filter(hash ->
                        revision.is(hash) || seen.remembered(order).equals(Optional.of(hash + "=" + revision.normal())))
                .isPresent();
    }

    /** Running such a Job again could repeat an import, and counting it could skip a migration. */
    private boolean hasUnknownInput(KubernetesObject job) {
        return !revision.ofSpec() && Revision.of(job).isEmpty();
    }

    private static WorkloadProgress read(KubernetesObject job) {
        return WorkloadProgress.of("Job", Codec.SHARED.encodeObject(job));
    }
}
