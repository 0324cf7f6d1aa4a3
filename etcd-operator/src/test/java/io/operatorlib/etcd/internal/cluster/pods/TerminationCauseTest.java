package io.operatorlib.etcd.internal.cluster.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import org.junit.jupiter.api.Test;

/** Finds the cause of a termination in the end of a member's log. The sample is from etcd on a full disk. */
class TerminationCauseTest {
    private static final String NO_ROOM = """
            el":"error","ts":"2026-11-23T01:03:49Z","logger":"bbolt","caller":"bbolt@v1.4.3/tx.go:247","msg":"Committing \
            transaction failed: write /data/member/snap/db: no space left on device","stacktrace":"go.etcd.io/bbolt"}
            {"level":"fatal","ts":"2026-11-23T01:03:49Z","caller":"backend/batch_tx.go:282","msg":"failed to commit tx",\
            "error":"write /data/member/snap/db: no space left on device","stacktrace":"go.etcd.io/etcd\\n\\tgo.etcd.io"}
            """;

    private static final String CAUSE =
            "etcd: failed to commit tx: write /data/member/snap/db: no space left on device";

    @Test
    void theCauseIsTheFatalLineOfTheLog() {
        assertThat(TerminationCause.of(ended(NO_ROOM))).isEqualTo(CAUSE);
    }

    @Test
    void theFatalLineMayBeCutAtItsBeginning() {
        assertThat(TerminationCause.of(ended(NO_ROOM.substring(NO_ROOM.indexOf("vel\":\"fatal")))))
                .isEqualTo(CAUSE);
    }

    @Test
    void theCauseOfAPanicIsItsMessage() {
        assertThat(TerminationCause.of(
                        ended("panic: tocommit(7) is out of range [lastIndex(5)]\n\ngoroutine 1 [running]:\n")))
                .isEqualTo("etcd: tocommit(7) is out of range [lastIndex(5)]");
    }

    @Test
    void learnersThatAnOldReleaseHasLeftBehindComeWithTheWayOut() {
        assertThat(TerminationCause.of(ended("{\"level\":\"fatal\",\"msg\":\"discovery failed\","
                        + "\"error\":\"membership: too many learner members in cluster\"}")))
                .contains("too many learner members", "spec.options.snapshotCount");
    }

    @Test
    void aKilledProcessGivesNoCause() {
        var usual = ended("{\"level\":\"info\",\"msg\":\"ready to serve client requests\"}\n");
        assertThat(TerminationCause.of(usual)).isEmpty();
        assertThat(TerminationCause.of(usual.reason("OOMKilled"))).isEqualTo("OOMKilled");
        assertThat(TerminationCause.of(new V1ContainerStateTerminated())).isEmpty();
    }

    @Test
    void thePodsTroubleContainsTheCause() {
        var status = new V1ContainerStatus()
                .name("etcd")
                .restartCount(3)
                .state(new V1ContainerState().waiting(new V1ContainerStateWaiting().reason("CrashLoopBackOff")))
                .lastState(new V1ContainerState().terminated(ended(NO_ROOM)));
        var pod = PodView.of(new V1Pod().status(new V1PodStatus().addContainerStatusesItem(status)));
        assertThat(pod.trouble()).contains("CrashLoopBackOff (" + CAUSE + ")");
    }

    private static V1ContainerStateTerminated ended(String message) {
        return new V1ContainerStateTerminated().exitCode(1).reason("Error").message(message);
    }
}
