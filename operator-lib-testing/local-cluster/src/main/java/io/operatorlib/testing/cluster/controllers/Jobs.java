package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.json.Codec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the pods of a Job until enough of them have succeeded, or too many have failed.
 *
 * <p><b>Limits.</b> A finished pod counts for as long as it is there. Pod failure policies, success policies and back-off
 * limits of single indexes are not followed.
 */
final class Jobs {
    private static final String INDEX = "batch.kubernetes.io/job-completion-index";

    /** Kubernetes' own: the pause after the first failure, doubled by each further one. */
    private static final Duration FIRST_BACKOFF = Duration.ofSeconds(10);

    private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(10);

    private final Codec codec = Codec.SHARED;

    Controller<V1JobSpec, V1JobStatus> controller() {
        Kind<V1JobSpec, V1JobStatus> kind = Kind.builtIn(V1Job.class);
        return Controller.of(kind)
                .owns(V1Pod.class)
                .whileDeleted(this::reconcile)
                .reconcile(this::reconcile);
    }

    Plan<V1JobStatus> reconcile(Observed<V1JobSpec, V1JobStatus> seen) {
        if (finished(seen.status())) {
            return expired(seen);
        }
        var run = new Run(seen, seen.owned(V1Pod.class));
        if (seen.deleting()) {
            return run.report(run.status());
        }
        if (run.failure().isPresent()) {
            return run.ended(run.failure().get());
        }
        if (run.complete()) {
            return run.ended(Condition.of(
                    "Complete", true, "CompletionsReached", "Reached expected number of succeeded" + " pods"));
        }
        var plan = run.report(run.status());
        if (run.suspended()) {
            for (V1Pod pod : run.active) {
                plan = plan.delete(pod);
            }
            return plan.condition(Condition.of("Suspended", true, "JobSuspended", "Job suspended"));
        }
        Optional<Duration> deadline = run.untilDeadline();
        plan = deadline.isPresent() ? plan.requeueAfter(deadline.get()) : plan;
        Duration pause = run.untilRetry();
        if (!pause.isZero() && run.missing() > 0) {
            return plan.requeueAfter(
                    deadline.filter(left -> left.compareTo(pause) < 0).orElse(pause));
        }
        if (run.hasLostPods()) {
            // the Job may be deleted or ended already, and its pods with it: the write of the status finds that out
            return plan;
        }
        List<Integer> free = run.freeIndexes();
        for (int i = 0; i < run.missing() && i < free.size(); i++) {
            plan = plan.create(pod(seen, free.get(i), i));
        }
        return plan;
    }

    private static boolean finished(Optional<V1JobStatus> status) {
        return status.map(V1JobStatus::getConditions).stream()
                .flatMap(List::stream)
                .anyMatch(condition -> Set.of("Complete", "Failed").contains(condition.getType())
                        && "True".equals(condition.getStatus()));
    }

    /** A finished job stays as it is, and goes when its time to live is over. */
    private static Plan<V1JobStatus> expired(Observed<V1JobSpec, V1JobStatus> seen) {
        Plan<V1JobStatus> plan = Plan.withoutStatus();
        Integer seconds = seen.spec().getTtlSecondsAfterFinished();
        if (seconds == null || seen.deleting()) {
            return plan;
        }
        Instant end = seen.status().stream()
                .flatMap(status -> status.getConditions().stream())
                .flatMap(condition -> Optional.ofNullable(condition.getLastTransitionTime()).stream())
                .map(time -> time.toInstant())
                .max(Comparator.naturalOrder())
                .orElse(seen.now());
        Duration left = Duration.between(seen.now(), end.plusSeconds(seconds));
        var self = new V1Job()
                .metadata(new V1ObjectMeta()
                        .namespace(seen.meta().namespace())
                        .name(seen.meta().name())
                        .uid(seen.meta().uid()));
        return left.isPositive() ? plan.requeueAfter(left) : plan.delete(self);
    }

    private static boolean indexed(V1JobSpec spec) {
        return "Indexed".equals(spec.getCompletionMode());
    }

    private V1Pod pod(Observed<V1JobSpec, V1JobStatus> seen, int index, int number) {
        var template = seen.spec().getTemplate();
        V1ObjectMeta meta = template.getMetadata() == null ? new V1ObjectMeta() : template.getMetadata();
        var labels = new LinkedHashMap<>(Optional.ofNullable(meta.getLabels()).orElse(Map.of()));
        var annotations =
                new LinkedHashMap<>(Optional.ofNullable(meta.getAnnotations()).orElse(Map.of()));
        V1PodSpec spec = codec.decode(V1PodSpec.class, codec.encode(Objects.requireNonNull(template.getSpec())));
        String prefix = seen.meta().name() + "-";
        if (indexed(seen.spec())) {
            labels.put(INDEX, String.valueOf(index));
            annotations.put(INDEX, String.valueOf(index));
            spec.getContainers()
                    .forEach(container -> container.addEnvItem(
                            new V1EnvVar().name("JOB_COMPLETION_INDEX").value(String.valueOf(index))));
            spec.setHostname(prefix + index);
            prefix = prefix + index + "-";
        }
        return new V1Pod()
                .metadata(seen.ownedMeta(prefix + ReplicaSets.suffix(seen.nonce() + number))
                        .generateName(prefix)
                        .labels(labels)
                        .annotations(annotations.isEmpty() ? null : annotations))
                .spec(spec);
    }

    /** Where a job stands, from its pods. */
    private record Run(Observed<V1JobSpec, V1JobStatus> seen, List<V1Pod> pods, List<V1Pod> active) {
        Run(Observed<V1JobSpec, V1JobStatus> seen, List<V1Pod> pods) {
            this(seen, pods, pods.stream().filter(Pods::active).toList());
        }

        boolean suspended() {
            return Boolean.TRUE.equals(seen.spec().getSuspend());
        }

        boolean hasLostPods() {
            int reported = seen.status().stream()
                    .flatMap(status -> Stream.of(status.getActive(), status.getFailed(), status.getSucceeded()))
                    .filter(Objects::nonNull)
                    .mapToInt(Integer::intValue)
                    .sum();
            int reportedActive = seen.status().map(V1JobStatus::getActive).orElse(0);
            return reported > pods.size()
                    || (reportedActive > active.size() && pods.stream().anyMatch(Pods::deleting));
        }

        /** A pod that ends because it is deleted has not done its work, and one that a suspension ends has not failed. */
        private List<V1Pod> ended(String phase) {
            boolean deletedCount = phase.equals("Failed") && !suspended();
            return pods.stream()
                    .filter(pod -> Pods.phase(pod).equals(phase) && (deletedCount || !Pods.deleting(pod)))
                    .toList();
        }

        /** For example {@code 0,1,3-5}. */
        private String completedIndexes() {
            int[] done = ended("Succeeded").stream()
                    .mapToInt(Run::index)
                    .distinct()
                    .sorted()
                    .toArray();
            var ranges = new StringJoiner(",");
            int first = 0;
            for (int last = 0; last < done.length; last++) {
                if (last + 1 == done.length || done[last + 1] != done[last] + 1) {
                    ranges.add(done[first] + (last == first ? "" : (last == first + 1 ? "," : "-") + done[last]));
                    first = last + 1;
                }
            }
            return ranges.toString();
        }

        /** A Job that has been suspended keeps that condition, as false. */
        Plan<V1JobStatus> report(V1JobStatus status) {
            boolean resumed = !suspended()
                    && seen.status().map(V1JobStatus::getConditions).stream()
                            .flatMap(List::stream)
                            .anyMatch(condition -> "Suspended".equals(condition.getType()));
            return resumed
                    ? Plan.of(status).condition(Condition.of("Suspended", false, "JobResumed", "Job resumed"))
                    : Plan.of(status);
        }

        private static int index(V1Pod pod) {
            Map<String, String> annotations = Pods.meta(pod).getAnnotations();
            String index = annotations == null ? null : annotations.get(INDEX);
            return index == null ? -1 : Integer.parseInt(index);
        }

        int succeeded() {
            return indexed(seen.spec())
                    ? (int) ended("Succeeded").stream()
                            .map(Run::index)
                            .distinct()
                            .count()
                    : ended("Succeeded").size();
        }

        boolean complete() {
            Integer completions = seen.spec().getCompletions();
            return completions == null ? succeeded() > 0 && active.isEmpty() : succeeded() >= completions;
        }

        /** How many more pods may run now. */
        int missing() {
            int parallel = Optional.ofNullable(seen.spec().getParallelism()).orElse(1);
            Integer completions = seen.spec().getCompletions();
            int wanted = completions == null
                    ? (succeeded() > 0 ? active.size() : parallel)
                    : Math.min(parallel, completions - succeeded());
            return Math.max(0, wanted - active.size());
        }

        List<Integer> freeIndexes() {
            if (!indexed(seen.spec())) {
                return IntStream.range(0, missing()).boxed().toList();
            }
            Set<Integer> taken = pods.stream()
                    .filter(pod -> Pods.active(pod) || Pods.phase(pod).equals("Succeeded"))
                    .map(Run::index)
                    .collect(Collectors.toSet());
            int completions = Optional.ofNullable(seen.spec().getCompletions()).orElse(0);
            return IntStream.range(0, completions)
                    .filter(index -> !taken.contains(index))
                    .boxed()
                    .toList();
        }

        Optional<Condition> failure() {
            int limit = Optional.ofNullable(seen.spec().getBackoffLimit()).orElse(6);
            int restarts = active.stream()
                    .flatMap(pod -> statuses(pod).stream())
                    .mapToInt(status ->
                            Optional.ofNullable(status.getRestartCount()).orElse(0))
                    .sum();
            boolean restarted = limit == 0 ? restarts > 0 : restarts >= limit;
            if (ended("Failed").size() > limit || restarted) {
                return Optional.of(Condition.of(
                        "Failed", true, "BackoffLimitExceeded", "Job has reached the specified backoff limit"));
            }
            return untilDeadline()
                    .filter(Duration::isZero)
                    .map(_ -> Condition.of(
                            "Failed", true, "DeadlineExceeded", "Job was active longer than specified deadline"));
        }

        /** Empty where the job has no deadline; zero when it has passed. */
        Optional<Duration> untilDeadline() {
            Long seconds = seen.spec().getActiveDeadlineSeconds();
            return seconds == null
                    ? Optional.empty()
                    : Optional.of(Duration.between(seen.now(), started().plusSeconds(seconds)))
                            .map(left -> left.isNegative() ? Duration.ZERO : left);
        }

        private Instant started() {
            return seen.status()
                    .map(V1JobStatus::getStartTime)
                    .map(time -> time.toInstant())
                    .orElse(seen.now());
        }

        Duration untilRetry() {
            int failures = ended("Failed").size();
            Optional<Instant> last = ended("Failed").stream()
                    .flatMap(pod -> statuses(pod).stream())
                    .flatMap(status -> Optional.ofNullable(status.getState()).stream())
                    .flatMap(state -> Optional.ofNullable(state.getTerminated()).stream())
                    .flatMap(ended -> Optional.ofNullable(ended.getFinishedAt()).stream())
                    .map(time -> time.toInstant())
                    .max(Comparator.naturalOrder());
            if (last.isEmpty()) {
                return Duration.ZERO;
            }
            Duration pause = FIRST_BACKOFF.multipliedBy(1L << Math.min(failures - 1, 6));
            Duration left = Duration.between(
                    seen.now(), last.get().plus(pause.compareTo(LONGEST_BACKOFF) > 0 ? LONGEST_BACKOFF : pause));
            return left.isNegative() ? Duration.ZERO : left;
        }

        private static List<V1ContainerStatus> statuses(V1Pod pod) {
            return pod.getStatus() == null || pod.getStatus().getContainerStatuses() == null
                    ? List.of()
                    : pod.getStatus().getContainerStatuses();
        }

        V1JobStatus status() {
            var status = new V1JobStatus()
                    .active(active.size())
                    .ready((int) active.stream().filter(Pods::ready).count())
                    .succeeded(succeeded())
                    .completedIndexes(indexed(seen.spec()) && succeeded() > 0 ? completedIndexes() : null)
                    .failed(ended("Failed").size());
            return suspended() ? status : status.startTime(started().atOffset(ZoneOffset.UTC));
        }

        /** The last status, and no pod that still runs. */
        Plan<V1JobStatus> ended(Condition condition) {
            V1JobStatus status = status().active(0).ready(0);
            boolean complete = condition.type().equals("Complete");
            var plan = report(complete ? status.completionTime(seen.now().atOffset(ZoneOffset.UTC)) : status);
            for (V1Pod pod : active) {
                plan = plan.delete(pod);
            }
            return plan.condition(Condition.of(
                            complete ? "SuccessCriteriaMet" : "FailureTarget",
                            true,
                            condition.reason(),
                            condition.message()))
                    .condition(condition);
        }
    }
}
