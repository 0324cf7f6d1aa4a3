package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How often etcd is observed. */
final class MembershipObserverTest {
    private final ClusterFixture cluster = new ClusterFixture("{'size':3,'version':'3.6.18'}").formed();

    @Test
    void aClusterInItsDesiredStateIsObservedSeldom() {
        cluster.known();
        assertThat(interval()).isGreaterThanOrEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void aPodThatIsNotReadyShortensTheInterval() {
        cluster.known();
        cluster.notReady("db-b");
        assertThat(interval()).isLessThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void thatHoldsForAPausedClusterToo() {
        cluster.known().edited("{'size':5,'version':'3.6.18','paused':true}");
        assertThat(interval()).isGreaterThanOrEqualTo(Duration.ofSeconds(10));
        cluster.notReady("db-b");
        assertThat(interval()).isLessThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void duringAChangeEtcdIsObservedSeveralTimesASecond() {
        cluster.known().edited("{'size':5,'version':'3.6.18'}");
        assertThat(interval()).isLessThan(Duration.ofMillis(200));
    }

    private Duration interval() {
        return MembershipObserver.interval(cluster.seen());
    }
}
