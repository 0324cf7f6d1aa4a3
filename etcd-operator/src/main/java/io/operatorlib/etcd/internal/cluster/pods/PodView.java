package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.Meta;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a member's pod on which decisions depend. The rest of the pod is not cached.
 *
 * @param endsAt the deletion timestamp, which is the end of the grace period
 * @param graceSeconds the grace period with which the pod was deleted
 * @param bound whether the pod has been scheduled to a node
 * @param phase empty if there is none yet
 * @param address empty if there is none yet
 * @param containers that of etcd, once it has a status; never a sidecar
 * @param problem why the pod does not run; empty if nothing is wrong
 * @param restoreSteps the init containers that restore a snapshot
 * @param unrequested those of {@code cpu} and {@code memory} of which etcd requests nothing
 */
public record PodView(
        String namespace,
        String name,
        String uid,
        String resourceVersion,
        Instant madeAt,
        Map<String, String> labels,
        Map<String, String> annotations,
        @Nullable Instant endsAt,
        long graceSeconds,
        boolean gated,
        boolean bound,
        String phase,
        String address,
        List<Condition> conditions,
        List<Container> containers,
        String problem,
        List<RestoreStep> restoreSteps,
        List<Meta.Owner> owners,
        PodHealth health,
        PodStart start,
        List<String> unrequested) {
    /** The scheduling gate behind which a pod waits until its member is listed. */
    static final String GATE = EtcdCluster.GROUP + "/listed";

    /** A condition of the pod. */
    record Condition(String type, String status, String reason) {
        private static Condition of(V1PodCondition condition) {
            return new Condition(text(condition.getType()), text(condition.getStatus()), text(condition.getReason()));
        }

        boolean says(String otherType, String otherStatus) {
            return type.equals(otherType) && status.equals(otherStatus);
        }
    }

    /**
     * An init container that restores a snapshot.
     *
     * @param complete whether it has succeeded
     * @param result its termination message
     * @param endedAt when its last run has ended; the epoch if none has
     */
    public record RestoreStep(String name, boolean complete, String result, boolean running, Instant endedAt) {
        private static RestoreStep of(V1ContainerStatus status) {
            var end = Stream.of(status.getState(), status.getLastState())
                    .flatMap(state -> state == null ? Stream.empty() : Stream.ofNullable(state.getTerminated()))
                    .findFirst();
            return new RestoreStep(
                    text(status.getName()),
                    end.filter(ended -> Integer.valueOf(0).equals(ended.getExitCode()))
                            .isPresent(),
                    text(end.map(ended -> ended.getMessage()).orElse("")),
                    PodHealth.state(status).getRunning() != null,
                    end.map(ended -> ended.getFinishedAt())
                            .map(OffsetDateTime::toInstant)
                            .orElse(Instant.EPOCH));
        }

        private Optional<String> trouble() {
            return complete || result.isEmpty() ? Optional.empty() : Optional.of(name + ": " + cause());
        }

        private String cause() {
            return ProgramResult.read(result) instanceof ProgramResult.Failed failed ? failed.message() : result;
        }

        private String reason() {
            return ProgramResult.read(result) instanceof ProgramResult.Failed failed
                    ? failed.reason()
                    : ProgramResult.NO_RESULT;
        }

        private static String describeReplay(ProgramResult.Stored stored) {
            return (stored.restoredTo() == null ? "" : ", replayed to " + stored.restoredTo())
                    + (stored.provenRevision() == null ? "" : ", proven up to revision " + stored.provenRevision());
        }

        /** The snapshot that was fetched; empty if the termination message does not name it. */
        private Optional<String> snapshot() {
            return ProgramResult.read(result) instanceof ProgramResult.Stored stored
                    ? Optional.of(stored.key()
                            + (stored.revision() == null ? "" : ", revision " + stored.revision())
                            + describeReplay(stored)
                            + (stored.warning() == null ? "" : " (" + stored.warning() + ")"))
                    : Optional.empty();
        }
    }

    /**
     * A container of the pod.
     *
     * @param image the name of the image that it runs
     * @param waitsFor the reason of its waiting state; empty if it does not wait
     * @param ran whether it has run at least once
     * @param restarts how often the kubelet has started it again
     * @param heldUp whether it waits for an init container that fails
     */
    record Container(String image, String waitsFor, boolean ran, int restarts, boolean heldUp) {
        private static Container of(V1ContainerStatus status, boolean initFails) {
            var waiting = Optional.ofNullable(status.getState()).map(state -> state.getWaiting());
            var ended = Optional.ofNullable(status.getLastState()).map(state -> state.getTerminated());
            int restarts = Objects.requireNonNullElse(status.getRestartCount(), 0);
            return new Container(
                    text(status.getImage()),
                    text(waiting.map(state -> state.getReason()).orElse("")),
                    ended.isPresent() || restarts > 0,
                    restarts,
                    initFails && waiting.isPresent());
        }

        private boolean neverRan() {
            return !ran && (heldUp || NEVER_RAN.contains(waitsFor));
        }
    }

    /** Waiting reasons that a container can only have if it did not start. */
    private static final Set<String> NEVER_RAN = Set.of(
            "ErrImagePull",
            "ImagePullBackOff",
            "InvalidImageName",
            "ErrImageNeverPull",
            "RegistryUnavailable",
            "ImageInspectError",
            "CreateContainerConfigError",
            "CreateContainerError");

    public static PodView of(V1Pod pod) {
        var meta = Objects.requireNonNullElseGet(pod.getMetadata(), V1ObjectMeta::new);
        var spec = Objects.requireNonNullElseGet(pod.getSpec(), V1PodSpec::new);
        var status = Objects.requireNonNullElseGet(pod.getStatus(), V1PodStatus::new);
        var containers = new Containers(pod, Containers.ETCD);
        return new PodView(
                text(meta.getNamespace()),
                text(meta.getName()),
                text(meta.getUid()),
                text(meta.getResourceVersion()),
                Objects.requireNonNullElse(instant(meta.getCreationTimestamp()), Instant.EPOCH),
                map(meta.getLabels()),
                map(meta.getAnnotations()),
                instant(meta.getDeletionTimestamp()),
                Objects.requireNonNullElse(meta.getDeletionGracePeriodSeconds(), 0L),
                list(spec.getSchedulingGates()).stream().anyMatch(gate -> GATE.equals(gate.getName())),
                spec.getNodeName() != null,
                text(status.getPhase()),
                text(status.getPodIP()),
                list(status.getConditions()).stream().map(Condition::of).toList(),
                containers.own().map(etcd -> Container.of(etcd, containers.initFails())).stream()
                        .toList(),
                containers.problem(TerminationCause::of).orElse(""),
                list(status.getInitContainerStatuses()).stream()
                        .filter(init -> InitialData.STEPS.contains(init.getName()))
                        .map(RestoreStep::of)
                        .toList(),
                Ownership.owners(meta),
                PodHealth.of(pod),
                PodStart.of(pod),
                DefaultRequests.listLacking(spec));
    }

    /** A sidecar without a probe is ready for a moment between two crashes. In that moment, the result is not ready. */
    public PodView ignoreBriefReadiness(Instant now) {
        var steadyAt = start.steadyAt();
        if (steadyAt == null || !ready() || !now.isBefore(steadyAt)) {
            return this;
        }
        return new PodView(
                namespace,
                name,
                uid,
                resourceVersion,
                madeAt,
                labels,
                annotations,
                endsAt,
                graceSeconds,
                gated,
                bound,
                phase,
                address,
                conditions.stream()
                        .filter(condition -> !condition.type().equals("Ready"))
                        .toList(),
                containers,
                problem.isEmpty() ? "a sidecar has failed, and has just been restarted" : problem,
                restoreSteps,
                owners,
                health,
                start,
                unrequested);
    }

    /** A pod with the metadata that the steps of a plan need. */
    public V1Pod named() {
        return new V1Pod()
                .metadata(new V1ObjectMeta()
                        .namespace(namespace)
                        .name(name)
                        .uid(uid)
                        .resourceVersion(resourceVersion)
                        .labels(labels));
    }

    public boolean terminating() {
        return endsAt != null;
    }

    /** Tells whether the pod has terminated for good, for example after an eviction. */
    public boolean ended() {
        return phase.equals("Failed") || phase.equals("Succeeded");
    }

    /** Tells whether the readiness probe succeeds. */
    public boolean ready() {
        return conditions.stream().anyMatch(condition -> condition.says("Ready", "True"));
    }

    /** Tells whether it has the label by which the client Service selects pods. */
    public boolean voter() {
        return Labels.VOTER.equals(labels.get(Labels.ROLE));
    }

    /** The names of the members in the {@code --initial-cluster} of this pod. */
    public Set<String> renderedFor() {
        return Set.of(annotation(Annotations.INITIAL_CLUSTER).split(" "));
    }

    /** The template from which the pod was made; empty if it does not tell. */
    public Optional<MemberTemplate> template() {
        return Optional.ofNullable(annotations.get(Annotations.TEMPLATE)).map(MemberTemplate::parse);
    }

    /** Tells whether etcd is known to run this image. Some container engines give it another name. */
    public boolean runs(String image) {
        return containers.stream().anyMatch(container -> container.image().equals(image));
    }

    /** The restarts of etcd's container. */
    public int restarts() {
        return containers.stream().mapToInt(Container::restarts).sum();
    }

    /** Tells whether the image was changed, and the kubelet has not restarted the container since. */
    public boolean awaitsRestart() {
        return annotation(Annotations.RESTARTS_BEFORE_IMAGE).equals(String.valueOf(restarts()));
    }

    String annotation(String key) {
        return annotations.getOrDefault(key, "");
    }

    /**
     * The time from which a terminating pod counts as gone although it still exists.
     *
     * @param limit how long a pod may be terminating. If the pod was deleted because its node had been unreachable for that
     *     time already, only the grace period is added
     */
    public Instant overdueAt(Duration limit) {
        var end = Objects.requireNonNull(endsAt);
        boolean nodeAway = conditions.stream()
                .anyMatch(condition -> condition.type().equals("DisruptionTarget")
                        && condition.reason().equals("DeletionByTaintManager"));
        return nodeAway ? end : end.minusSeconds(graceSeconds).plus(limit);
    }

    /** Tells whether it is certain that etcd has never run in it. */
    public boolean neverRan() {
        return gated
                || !bound
                || (!containers.isEmpty() && containers.stream().allMatch(Container::neverRan))
                || (isRestoring() && containers.stream().noneMatch(Container::ran));
    }

    /** Tells whether a snapshot is being restored, so that etcd does not run yet. */
    private boolean isRestoring() {
        return restoreSteps.stream().anyMatch(step -> !step.complete());
    }

    /** The restored snapshot, for people; empty if the pod has restored none, or does not tell. */
    public Optional<String> restored() {
        return isRestoring()
                ? Optional.empty()
                : restoreSteps.stream()
                        .filter(step -> step.name().equals(InitialData.FETCH))
                        .findFirst()
                        .flatMap(RestoreStep::snapshot);
    }

    /** The word for the failure of the restore of a snapshot; empty if none has failed. */
    public Optional<String> restoreFailure() {
        return restoreSteps.stream()
                .filter(step -> !step.complete() && !step.result().isEmpty())
                .map(RestoreStep::reason)
                .findFirst();
    }

    /** Why the pod does not run, for the status; empty if nothing is wrong. */
    public Optional<String> trouble() {
        return restoreSteps.stream()
                .flatMap(step -> step.trouble().stream())
                .findFirst()
                .or(() -> Optional.of(problem).filter(text -> !text.isEmpty()));
    }

    /** When the pod was created, deleted, or last became ready or not ready. */
    public Instant changedAt() {
        return endsAt != null && ready()
                ? endsAt.minusSeconds(graceSeconds)
                : Objects.requireNonNullElse(health.readyChangedAt(), madeAt);
    }

    /** Tells whether the pod has not been ready for at least so long. */
    public boolean isUnreadyFor(Duration time, Instant now) {
        return !ready() && !now.isBefore(changedAt().plus(time));
    }

    /** Its {@link #trouble}, or what it has been waiting for too long. The download of a snapshot may take its time. */
    public Optional<String> findObstacle(Instant now) {
        boolean downloads = isRestoring() && InitialData.STEPS.contains(start.runningInit());
        return trouble()
                .or(() -> Optional.of(start.waitsFor())
                        .filter(text -> !text.isEmpty()
                                && !terminating()
                                && !downloads
                                && !start.followsRestoreStep(now)
                                && isUnreadyFor(PodStart.PATIENCE, now)));
    }

    /** Tells whether etcd cannot have served in this pod: it has never run, or fails at each start. */
    public boolean neverServed(Instant now) {
        return neverRan()
                || (start.neverReady()
                        && (start.etcdFailsAtOnce() || (start.etcdPending() && isUnreadyFor(PodStart.PATIENCE, now))));
    }

    private static @Nullable Instant instant(@Nullable OffsetDateTime time) {
        return time == null ? null : time.toInstant();
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : text;
    }

    private static <T> List<T> list(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    private static Map<String, String> map(@Nullable Map<String, String> map) {
        return map == null ? Map.of() : map;
    }
}
