package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Probe;
import io.kubernetes.client.openapi.models.V1TCPSocketAction;
import io.operatorlib.Pods;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The probes of a member's container.
 *
 * <p><b>Guarantees.</b> No probe restarts a member that works. While etcd loads its database, it does not listen yet; while
 * it defragments, it answers no reads. Both take minutes for a large database, and a restart would begin them again.
 */
final class MemberProbes {
    /** Short, because the operator waits for members to become ready; each probe costs etcd one read. */
    private static final int READINESS_PERIOD_SECONDS = 1;

    private static final int READINESS_FAILURES = 3;

    /** Short, because the other probes begin only after this one has succeeded. */
    private static final int STARTUP_PERIOD_SECONDS = 1;

    /** A day: longer than loading any database that etcd supports, also from a slow disk. */
    private static final int STARTUP_FAILURES = 86_400;

    /** Two minutes without an answer of any kind: the process hangs. */
    private static final int LIVENESS_PERIOD_SECONDS = 10;

    private static final int LIVENESS_FAILURES = 12;
    private static final int TIMEOUT_SECONDS = 5;

    /** Succeeds when etcd's HTTP server answers: the only check of {@code /livez} reads, which a defragmentation blocks. */
    private static final String ANSWERS = "/livez?exclude=serializable_read";

    /** A member without space serves reads and the commands that free space. Releases before 3.4.16 ignore the parameter. */
    private static final String HEALTHY = "/health?exclude=NOSPACE";

    private final MemberTemplate template;

    MemberProbes(MemberTemplate template) {
        this.template = template;
    }

    /** Succeeds when etcd has loaded its data and listens. */
    V1Probe startup() {
        return answers().periodSeconds(STARTUP_PERIOD_SECONDS).failureThreshold(STARTUP_FAILURES);
    }

    /** Ready means that the member can serve a quorum read. */
    V1Probe readiness() {
        return get(template.hasReadyz() ? "/readyz" : HEALTHY)
                .periodSeconds(READINESS_PERIOD_SECONDS)
                .failureThreshold(READINESS_FAILURES);
    }

    /** Checks the process only, not the quorum: restarts during an outage would make it worse. */
    V1Probe liveness() {
        return answers().periodSeconds(LIVENESS_PERIOD_SECONDS).failureThreshold(LIVENESS_FAILURES);
    }

    /** How long the liveness probe of a pod tolerates that etcd serves no reads; empty if it does so for ever. */
    static Optional<Duration> killsWithoutReadsAfter(V1Pod pod) {
        return Pods.container(pod, Containers.ETCD)
                .map(V1Container::getLivenessProbe)
                .filter(probe -> probe.getTcpSocket() == null
                        && (probe.getHttpGet() == null
                                || !ANSWERS.equals(probe.getHttpGet().getPath())))
                .map(probe -> Duration.ofSeconds(Objects.requireNonNullElse(probe.getPeriodSeconds(), 1))
                        .multipliedBy(Objects.requireNonNullElse(probe.getFailureThreshold(), 1) - 1L));
    }

    private V1Probe answers() {
        return template.hasReadyz()
                ? get(ANSWERS)
                : new V1Probe()
                        .timeoutSeconds(TIMEOUT_SECONDS)
                        .tcpSocket(new V1TCPSocketAction().port(new IntOrString(EtcdCluster.METRICS_PORT)));
    }

    private static V1Probe get(String path) {
        return Pods.httpProbe(path, EtcdCluster.METRICS_PORT).timeoutSeconds(TIMEOUT_SECONDS);
    }
}
