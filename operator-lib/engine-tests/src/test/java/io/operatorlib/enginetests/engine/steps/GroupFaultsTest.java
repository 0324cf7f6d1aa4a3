package io.operatorlib.enginetests.engine.steps;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Crashes and a lost leadership between the requests of one group. */
class GroupFaultsTest {
    private static final Plan<Status> PLAN = Plan.of(Status.of("Running"));
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final Controller<Spec, Status> OWNER =
            Controller.of(APP).owns(V1ConfigMap.class).owns(V1Deployment.class);
    private static final Duration PAUSE = LeaderElection.DURATION.plusSeconds(1);

    private static Plan<Status> planChildren(Observed<Spec, Status> seen) {
        Plan<Status> plan = PLAN.apply(Workshop.deployment(seen, new V1Container().image(Workshop.text(seen))));
        for (String name : NAMES) {
            plan = plan.apply(new V1ConfigMap().metadata(seen.ownedMeta(Workshop.text(seen) + name)));
        }
        return plan.together();
    }

    private static Operator operator(Controller<Spec, Status> controller) {
        return Operator.named("apps").crd(Crd.hub(APP)).controller(controller);
    }

    private static long countMaps(SimCluster cluster, String version) {
        return NAMES.stream()
                .filter(name -> cluster.get(V1ConfigMap.class, version + name).isPresent())
                .count();
    }

    private static ChaosScenario<SimCluster> scenario(Controller<Spec, Status> controller) {
        return ChaosScenario.ofOperator("group", () -> operator(controller))
                .given(APP, "a", new Spec("old"))
                .eventually(
                        "the workload exists",
                        cluster -> cluster.get(V1Deployment.class, "a").isPresent())
                .invariant(
                        "a workload has a complete set of maps",
                        cluster -> cluster.get(V1Deployment.class, "a").isEmpty()
                                || countMaps(cluster, "old") == 3
                                || countMaps(cluster, "new") == 3)
                .quietFor(Duration.ofSeconds(30));
    }

    @Slow
    @Test
    void aCrashAtAnyRequestOfAGroupIsRepairedBeforeTheWorkloadAndThePruning() {
        var scenario = scenario(OWNER.reconcile(seen -> planChildren(seen).prune()))
                .edit("rename the maps", APP, "a", _ -> new Spec("new"));

        var report = Chaos.of(1).crashPoints(scenario).orThrow();

        assertThat(report.moments())
                .filteredOn(write -> write.matches("PATCH .*/configmaps/.*"))
                .hasSize(6);
        assertThat(report.injected()).isEqualTo(report.runs());
    }

    @LargeOnly
    @Test
    void crashPointsFindAReconcilerThatTakesAGroupForAtomic() {
        var scenario =
                scenario(OWNER.reconcile(seen -> seen.owned(V1ConfigMap.class).isEmpty()
                        ? planChildren(seen)
                        : PLAN.apply(Workshop.deployment(seen, new V1Container().image("old")))));

        assertThat(Chaos.of(1).crashPoints(scenario).failures()).isNotEmpty().allSatisfy(failure -> {
            assertThat(failure.moment()).contains("/configmaps/old");
            assertThat(failure.message()).contains("plan step: Apply ConfigMap old", "a complete set of maps");
        });
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 0"})
    void aGroupThatHasBegunWritesOnlyWhileItsProcessLeads(boolean losesLease, long written) {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var paused = new AtomicInteger();
            // without a cache of the maps, each thread reads its object before it writes
            var operator = operator(Controller.of(APP).reconcile(GroupFaultsTest::planChildren))
                    .leaderElection(LeaderElection.lease("apps"));
            cluster.operator(
                    ports -> operator.start(OperatorEnvironment.of(pauseReads(ports, paused), ports.scheduler())));
            cluster.create(APP, "a", new Spec("old"));
            sim.pass(Duration.ofSeconds(1));
            assertThat(paused).hasValue(3);

            if (losesLease) {
                sim.begin(new ApiFault.Refuse(
                        request -> request.path().contains("/leases"), 500, "InternalError", Duration.ZERO));
            }
            sim.eventually(PAUSE, "the threads go on", () -> paused.get() == 0);
            sim.pass(PAUSE);

            assertThat(countMaps(cluster, "old")).isEqualTo(written);
        }
    }

    /** Delivers each reply about a map late, and also to an interrupted thread, so that only the fence stops the write after it. */
    private static KubeApi pauseReads(SimPorts ports, AtomicInteger paused) {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                ApiResponse reply = ports.kubeApi().send(request);
                if (!request.method().mutating() && request.path().contains("/configmaps/")) {
                    paused.incrementAndGet();
                    try {
                        ports.scheduler().sleep(PAUSE);
                    } catch (InterruptedException _) {
                        // the reply had arrived already
                    }
                    paused.decrementAndGet();
                }
                return reply;
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return ports.kubeApi().watch(request);
            }
        };
    }
}
