package io.operatorlib.internal.pods;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.fields.SpecComparison;
import io.operatorlib.internal.formats.CleanupRecords;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Decides what a Job needs to run once for its input: a pure function of an observation.
 *
 * <p><b>Guarantees.</b> A Job counts only for the input with which it was created. It gets its TTL only when its success is
 * stored: otherwise it could disappear unseen, and would run again.
 */
public final class JobRun {
    /** The topic of the record of a success. */
    public static final String SUCCESS = "job";

    /** The hash of the success and its {@link Revision#normal} form. Earlier releases know only the first. */
    private static final String ORDER = "job-order";

    /** The topics of the values that a resource remembers about a Job. */
    public static final List<String> TOPICS = List.of(SUCCESS, ORDER);

    /** The annotations that say for what a Job was created. They stay as they are when another resource adopts the Job. */
    public static final List<String> ORIGIN =
            List.of(Revision.ANNOTATION, Revision.SUBMITTED, JobOnClaims.CLAIMS, PendingMark.ANNOTATION);

    private final Observed<?, ?> seen;

    private final V1Job desired;
    final Revision revision;
    final Optional<? extends KubernetesObject> live;
    final String success;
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
        if (isSuperseded(job)) {
            return WorkloadProgress.NOT_BEGUN;
        }
        if (!hasInput(job)) {
            return !hasUnknownInput(job)
                    ? WorkloadProgress.NOT_BEGUN
                    : WorkloadProgress.NOT_BEGUN.needing(
                            "the Job has another spec, and does not record its input. Delete it to run the desired one, or annotate it with "
                                    + Revision.ANNOTATION + "=" + revision.written() + " if it has done that work");
        }
        return hasSucceeded() ? WorkloadProgress.SUCCEEDED : describe(job);
    }

    /** The progress of a Job with the desired input. */
    WorkloadProgress describe(KubernetesObject job) {
        WorkloadProgress own = read(job);
        boolean idle = own.state() == WorkloadProgress.State.UNDER_WAY
                && Json.number(0, Codec.SHARED.encodeObject(job), "status", "ready") == 0;
        return idle && !revision.ofSpec() && !Revision.wasCreatedFrom(job, desired)
                ? own.needing("the Job has an earlier spec. Delete it if it does not start")
                : own;
    }

    /** Adds the next steps to a plan. */
    public <T> Plan<T> addTo(Plan<T> plan) {
        if (live.isEmpty()) {
            return hasSucceeded() ? rememberOrder(plan, seen.remembered(success).orElseThrow()) : create(plan);
        }
        KubernetesObject job = live.get();
        if (isSuperseded(job)) {
            return plan.delete(job, DeletionPropagation.FOREGROUND);
        }
        if (!hasInput(job)) {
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
        return expire(
                hasEarlierRecord()
                        ? done.remember(
                                CleanupRecords.keyOfRenewal(success),
                                seen.meta().uid())
                        : done,
                job);
    }

    /** Gives a Job its TTL, once its success is stored. */
    <T> Plan<T> expire(Plan<T> plan, KubernetesObject job) {
        Integer ttl = spec().getTtlSecondsAfterFinished();
        return ttl == null ? plan.keep(job) : plan.patch(job, Map.of("spec", Map.of("ttlSecondsAfterFinished", ttl)));
    }

    private V1JobSpec spec() {
        return Objects.requireNonNull(
                desired.getSpec(), () -> "Job " + desired.getMetadata().getName() + " has no spec");
    }

    /** The Job to create: without its TTL, and with further annotations. */
    V1Job build(Map<String, String> annotations) {
        var meta = Codec.SHARED.decode(V1ObjectMeta.class, Codec.SHARED.encode(desired.getMetadata()));
        var all = new TreeMap<>(Objects.requireNonNull(meta.getAnnotations()));
        all.putAll(annotations);
        if (!revision.ofSpec()) {
            all.put(Revision.SUBMITTED, Revision.hashSubmitted(desired)); // no comparison would notice a removed field
        }
        if (seen.deleting()) {
            all.put(CleanupRecords.ANNOTATION, seen.meta().uid());
        }
        var job = new V1Job().metadata(meta.annotations(all)).spec(spec());
        return spec().getTtlSecondsAfterFinished() == null
                ? job
                : job.spec(Codec.SHARED
                        .decode(V1JobSpec.class, Codec.SHARED.encode(spec()))
                        .ttlSecondsAfterFinished(null));
    }

    private <T> Plan<T> create(Plan<T> plan) {
        V1Job job = build(Map.of());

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
                .filter(_ -> revision.ofSpec())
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

    boolean hasInput(KubernetesObject job) {
        return revision.isIn(job, desired);
    }

    /** Tells whether a Job has to make way for a new one, and leaves no record. */
    private boolean isSuperseded(KubernetesObject job) {
        boolean precedesCleanup = seen.deleting()
                && !Revision.readAnnotation(job, CleanupRecords.ANNOTATION)
                        .equals(Optional.of(seen.meta().uid()));
        return !hasSucceeded() && (precedesCleanup || isCorrected(job));
    }

    /** Tells whether a Job has failed, and the plan has another spec for the same text. */
    boolean isCorrected(KubernetesObject job) {
        return !revision.ofSpec()
                && read(job).state() == WorkloadProgress.State.FAILED
                && !Revision.wasCreatedFrom(job, desired);
    }

    private boolean hasEarlierRecord() {
        return seen.deleting() && CleanupRecords.isEarlier(success, seen.meta(), seen::remembered);
    }

    private boolean hasSucceeded() {
        return !hasEarlierRecord()
                && seen.remembered(success)
                        .filter(hash -> revision.is(hash)
                                || seen.remembered(order).equals(Optional.of(hash + "=" + revision.normal())))
                        .isPresent();
    }

    /** Running such a Job again could repeat an import, and counting it could skip a migration. */
    private boolean hasUnknownInput(KubernetesObject job) {
        return !revision.ofSpec() && Revision.of(job).isEmpty();
    }

    static WorkloadProgress read(KubernetesObject job) {
        return WorkloadProgress.of("Job", Codec.SHARED.encodeObject(job));
    }
}
