package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.Program;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.LargeOnly;

/** Each invariant is violated by a program with the matching bug. */
@Execution(ExecutionMode.CONCURRENT)
class InvariantsTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases";

    private static String failure(Path folder, ChaosScenario<SimCluster> scenario) {
        var failure = catchThrowableOfType(
                ChaosFailure.class, () -> Chaos.of(3).faults(0).into(folder).play(scenario));
        assertThat(failure).isNotNull();
        var line = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        return line.replaceFirst("scenario \"[a-z]+\" failed with seed \\d: ", "");
    }

    @Test
    void anExceptionThatEscapesAProgram(@TempDir Path folder) {
        assertThat(failure(folder, ChaosScenario.of("buggy", ports -> {
                    ports.scheduler().sleep(Duration.ofMinutes(1));
                    throw new IllegalStateException("bug");
                })))
                .startsWith("uncaught exception in operator-1/main")
                .contains("bug");
    }

    @LargeOnly
    @Test
    void anExceptionThatEscapesAReconcilerAlthoughTheFinalStateIsRight(@TempDir Path folder) {
        var once = new ConcurrentSkipListSet<String>();
        var clumsy = new BuggyOperator("clumsy", _ -> seen -> {
            if (once.add(seen.meta().uid())) {
                throw new IndexOutOfBoundsException("bug");
            }
            return BuggyOperator.SOUND.reconciler().of(true).reconcile(seen);
        });
        assertThat(failure(folder, clumsy.scenario()))
                .startsWith("invariant violated: no exception escapes a reconciler: ")
                .contains("the reconciler of Room default/kitchen threw java.lang.IndexOutOfBoundsException: bug"
                        + " at io.operatorlib.testing.chaos.InvariantsTest");
    }

    @Test
    void anExceptionThatReportsAnotherSystemIsNotABug(@TempDir Path folder) {
        var refused = new BuggyOperator("refused", _ -> seen -> {
            if (seen.now().getEpochSecond() % 7 == 0) {
                throw new IllegalStateException("no answer", new IOException("connection reset"));
            }
            return BuggyOperator.SOUND.reconciler().of(true).reconcile(seen);
        });
        assertThat(Chaos.of(3).into(folder).play(refused.scenario()).seeds()).isEqualTo(3);
    }

    @Test
    void anInvariantThatIsFalseForAMoment(@TempDir Path folder) {
        var hasty = ChaosScenario.of("hasty", ports -> {
                    create(ports, "one", "");
                    create(ports, "two", "");
                    send(ports, ApiRequest.of(ApiRequest.Method.DELETE, MAPS + "/two"));
                })
                .invariant(
                        "there is never a second one",
                        cluster -> cluster.get(MAPS + "/two").isEmpty());
        assertThat(failure(folder, hasty)).isEqualTo("invariant violated: there is never a second one");
    }

    @Test
    void aRequestThatTheRolesDoNotAllow(@TempDir Path folder) {
        Program nosy = ports -> send(ports, ApiRequest.of(ApiRequest.Method.GET, "/api/v1/namespaces/default/secrets"));
        var scenario = ChaosScenario.ofFixture(
                "nosy",
                sim -> {
                    var cluster = SimCluster.in(sim, Caller.user("nosy"));
                    cluster.operator(nosy);
                    return cluster;
                },
                cluster -> cluster);
        assertThat(failure(folder, scenario)).startsWith("the operator's roles do not allow: ");
    }

    @Test
    void aChildOfADeletedOwner(@TempDir Path folder) {
        Program late = ports -> {
            create(ports, "owner", "");
            send(ports, ApiRequest.of(ApiRequest.Method.DELETE, MAPS + "/owner"));
            ports.scheduler().sleep(Duration.ofMinutes(6));
            create(ports, "child", """
                    , "ownerReferences": [{"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": "u-1"}]""");
        };
        assertThat(failure(folder, ChaosScenario.of("late", late)))
                .isEqualTo(
                        "invariant violated: nothing is created for a deleted owner: configmaps default/child was created"
                                + " for ConfigMap owner, which does not exist");
    }

    @Test
    void aWriteOfAReplicaThatDoesNotLead(@TempDir Path folder) {
        Program impatient = ports -> {
            takeLease(ports);
            create(ports, ports.incarnation(), "");
        };
        assertThat(failure(folder, ChaosScenario.replicated("impatient", LEASES + "/work", impatient)))
                .matches(
                        "invariant violated: only the leader writes: operator-\\d wrote configmaps default/operator-\\d while"
                                + " \"operator-\\d_1\" held the Lease");
    }

    @Test
    void anExternalActionOfAReplicaThatDoesNotLeadInAFixture(@TempDir Path folder) {
        Program impatient = ports -> {
            takeLease(ports);
            var _ = ports.effect("ring the bell", () -> "rung", IllegalStateException::new);
        };
        var scenario = ChaosScenario.ofFixture(
                        "belfry",
                        sim -> {
                            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
                            cluster.replicas(impatient);
                            return cluster;
                        },
                        cluster -> cluster)
                .leaderElection(LEASES + "/work");
        assertThat(failure(folder, scenario))
                .matches("invariant violated: only the leader writes: operator-\\d performed \"ring the bell\" while"
                        + " \"operator-\\d_1\" held the Lease");
    }

    /** Takes the Lease, and ignores that the other replica takes it, too. */
    private static void takeLease(SimPorts ports) throws InterruptedException {
        send(
                ports,
                ApiRequest.of(ApiRequest.Method.POST, LEASES)
                        .withBody(
                                "application/json",
                                "{\"apiVersion\": \"coordination.k8s.io/v1\", \"kind\": \"Lease\", \"metadata\":"
                                        + " {\"name\": \"work\"}, \"spec\": {\"leaseDurationSeconds\": 15,"
                                        + " \"holderIdentity\": \"" + ports.incarnation() + "_1\"}}"));
        ports.scheduler().sleep(Duration.ofMinutes(1));
    }

    private static void create(SimPorts ports, String name, String more) {
        send(
                ports,
                ApiRequest.of(ApiRequest.Method.POST, MAPS)
                        .withBody(
                                "application/json",
                                "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"" + name
                                        + "\"" + more + "}}"));
    }

    private static void send(SimPorts ports, ApiRequest request) {
        try (var reply = ports.kubeApi().send(request)) {
            assertThat(reply.status()).isGreaterThanOrEqualTo(200);
        }
    }
}
