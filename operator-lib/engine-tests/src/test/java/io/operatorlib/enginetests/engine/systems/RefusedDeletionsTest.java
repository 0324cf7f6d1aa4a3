package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.QUEUE;
import static io.operatorlib.enginetests.engine.systems.Broker.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.enginetests.engine.systems.Broker.Status;
import io.operatorlib.external.RetryAfterException;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The broker deletes the queue "primary" only after its "copy", whose deletion comes later. */
class RefusedDeletionsTest {
    private final Broker broker = new Broker();

    @BeforeEach
    void optIn() {
        broker.queueKind = QUEUE.continuesAfterRefusedDeletion();
        broker.reconciler = seen -> Broker.planQueues(seen).prune(QUEUE);
        broker.fault = (what, _) -> {
            if (what.equals("delete primary") && broker.queues.objects().containsKey("copy")) {
                throw new ActionRejectedException("InUse", "it has a copy");
            }
        };
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void createBoth() {
        broker.start();
        broker.declare("a", 1, "primary", "copy");
        broker.calls.clear();
    }

    private void pruneUntilFirstCall() {
        broker.cluster.edit(TENANT, "a", _ -> new Spec("admin", List.of(), 1));
        for (int i = 0; i < 100 && !broker.writes().contains("delete primary"); i++) {
            broker.sim.pass(Duration.ofMillis(100));
        }
        assertThat(broker.writes()).endsWith("delete primary");
    }

    @Test
    void eachRefusalIsAnEventWithItsMessage() {
        createBoth();
        broker.fault = broker.fault.andThen((what, _) -> {
            if (what.equals("delete copy")) {
                throw new ActionRejectedException("Protected", "its deletion protection is on");
            }
        });

        broker.declare("a", 1);

        assertThat(broker.warnings()).containsExactlyInAnyOrder("InUse", "Protected");
        assertThat(broker.cluster.list("/api/v1/namespaces/default/events").toString())
                .contains("the deletion of the queue copy: its deletion protection is on");
    }

    @Test
    void theCleanupEnds() {
        createBoth();

        broker.delete("a");

        assertThat(broker.writes()).containsExactly("delete primary", "delete copy", "delete primary");
        assertThat(broker.exists("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pruningEnds(boolean holdsData) {
        broker.queueKind = holdsData ? broker.queueKind.holdsData().withoutIds() : broker.queueKind;
        createBoth();

        broker.declare("a", 1);

        assertThat(broker.writes()).containsExactly("delete primary", "delete copy", "delete primary");
        assertThat(broker.isReady("a")).isTrue();
    }

    @Test
    void withoutTheOptionARefusalShieldsTheNextObject() {
        broker.queueKind = QUEUE;
        createBoth();

        broker.delete("a");

        assertThat(broker.writes()).containsOnly("delete primary");
    }

    @Test
    void aLastingRefusalIsReportedAndKeepsTheResourceAndTheEarlierKinds() {
        broker.reconciler = Broker::planAll;
        broker.start();
        broker.declare("a", 1, "x", "y", "z");
        broker.fault = (what, _) -> {
            if (what.matches("delete [yz]")) {
                throw new ActionRejectedException("InUse", "it has messages");
            }
        };

        broker.delete("a");

        assertThat(broker.queues.objects()).containsOnlyKeys("y", "z");
        assertThat(broker.users.objects()).containsKey("a");
        assertThat(broker.status("a"))
                .contains(
                        "the deletion of the queue z: it has messages",
                        "also failed: Perform the deletion of the queue y");
    }

    @Test
    void theStepsAfterARefusedDeletionDoNotRun() {
        broker.reconciler = seen -> Broker.planQueues(seen)
                .prune(QUEUE)
                .apply(new V1Secret()
                        .metadata(seen.childMeta("size-" + seen.spec().size())));
        createBoth();

        broker.declare("a", 2, "copy");

        assertThat(broker.cluster.get(V1Secret.class, "a-size-2")).isEmpty();
        assertThat(broker.isReady("a")).isFalse();
    }

    @Test
    void anotherFailedStepStillHoldsAllDeletionsBack() {
        broker.reconciler = seen -> Plan.<Status>withoutStatus()
                .independently(part -> part.apply(
                        new V1Secret().metadata(seen.childMeta(seen.spec().size() == 1 ? "valid" : "INVALID"))))
                .and(Broker.planQueues(seen))
                .prune(QUEUE);
        createBoth();

        broker.declare("a", 2);

        assertThat(broker.writes()).isEmpty();
    }

    @Test
    void aPauseStopsAllDeletions() {
        createBoth();
        broker.fault = (what, call) -> {
            if (what.equals("delete primary")) {
                throw new RetryAfterException(Duration.ZERO, "429 for " + call.credential("token"));
            }
        };

        broker.declare("a", 1);

        assertThat(broker.writes()).containsOnly("delete primary");
    }

    @Test
    void anExceededDeadlineStopsAllDeletions() {
        createBoth();
        broker.fault = (_, _) -> {};
        broker.latency = (what, _) -> what.equals("delete primary") ? Duration.ofHours(1) : Duration.ZERO;

        broker.declare("a", 1);

        assertThat(broker.writes()).containsOnly("delete primary");
    }

    @ParameterizedTest
    @CsvSource({"0.7, true", "0.95, false"})
    void theClientsTimeoutStopsAllDeletionsAndASlowRefusalDoesNot(double partOfTimeout, boolean continues) {
        broker.extension = operator -> operator.leaderElection(LeaderElection.lease("tenants"));
        createBoth();
        broker.fault = (_, _) -> {};
        broker.deletionsFailAt = partOfTimeout;

        broker.declare("a", 1);

        assertThat(broker.writes()).startsWith("delete primary", continues ? "delete copy" : "delete primary");
    }

    @Test
    void aRevertStopsAllDeletions() {
        broker.start(system -> system.callsPerSecond(1));
        broker.declare("a", 1, "primary", "copy");
        pruneUntilFirstCall();

        broker.declare("a", 1, "primary", "copy");

        assertThat(broker.writes()).doesNotContain("delete copy");
    }

    @Test
    void aLostLeaseStopsAllDeletions() {
        broker.extension = operator -> operator.leaderElection(LeaderElection.lease("tenants"));
        createBoth();
        broker.fault = (_, _) -> {};
        broker.latency = (what, _) -> what.equals("delete primary") ? Duration.ofSeconds(1) : Duration.ZERO;
        pruneUntilFirstCall();

        broker.hangs = _ -> true; // the call fails when the Lease has expired
        broker.sim.begin(new ApiFault.Partition());
        broker.settle();

        assertThat(broker.writes()).containsExactly("delete primary");
    }
}
