package io.operatorlib.enginetests.clientjava;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import testsupport.Slow;

/** Controllers that lose keys, start on empty caches, end for good, or do not end at all. */
@Slow
class ControllerTrapsIT {
    private static final Duration A_WHILE = Duration.ofMillis(300);
    private static final Kind<V1ConfigMap, Void> MAPS = Kind.builtIn(V1ConfigMap.class);

    private static void map(SimCluster cluster, String name) {
        cluster.create("/api/v1/namespaces/default/configmaps", "{\"metadata\":{\"name\":\"" + name + "\"}}");
    }

    private static Controller<V1ConfigMap, Void> of(Reconciler<V1ConfigMap, Void> reconciler) {
        return Controller.of(MAPS)
                .workers(1)
                .reconcile(seen ->
                        seen.meta().namespace().equals("default") ? reconciler.reconcile(seen) : Plan.withoutStatus());
    }

    @Test
    void t1_itRunsWithTheLibrariesThatItNamesAndEachOperatorHasMetricsOfItsOwn() throws Exception {
        assertThatThrownBy(() -> Class.forName("io.prometheus.client.Gauge"))
                .as("the optional library of client-java's controllers is absent")
                .isInstanceOf(ClassNotFoundException.class);
        var scheduler = new RealScheduler();
        var server = ApiServer.create(scheduler);
        for (int i = 0; i < 2; i++) {
            var ports = OperatorEnvironment.of(server.as(Caller.ADMIN), scheduler);
            var running = Operator.named("twice")
                    .controller(Controller.of(MAPS).reconcile(_ -> Plan.withoutStatus()))
                    .start(ports);
            assertThat(TrapServer.comes(running::ready)).isTrue();
            assertThat(ports.meterRegistry().get("workqueue.adds").counters()).hasSize(1);
            running.stop(Duration.ofSeconds(5));
        }
    }

    @Test
    void t5_aReconcilerThatReturnsNullGetsItsKeyAgain() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var calls = new AtomicInteger();
            cluster.operator(ports -> Operator.named("ours")
                    .controller(of(_ -> calls.incrementAndGet() < 5 ? nothing() : Plan.withoutStatus()))
                    .start(ports.environment()));
            map(cluster, "a");
            sim.eventually(Duration.ofMinutes(1), "it is asked again", () -> calls.get() >= 5);
        }
    }

    @SuppressWarnings({"NullAway", "DataFlowIssue"}) // what somebody may do who has no checker
    private static Plan<Void> nothing() {
        return null;
    }

    @Test
    void t6_aSuccessThatAsksForAnotherLookForgetsTheFailuresBeforeIt() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var times = new ArrayList<Duration>();
            cluster.operator(ports -> Operator.named("ours")
                    .controller(of(_ -> {
                        times.add(sim.elapsed());
                        if (times.size() <= 5 || times.size() == 7) {
                            throw new IllegalStateException("not yet");
                        }
                        return Plan.<Void>withoutStatus().requeueAfter(Duration.ofMinutes(5));
                    }))
                    .start(ports.environment()));
            map(cluster, "a");
            sim.eventually(Duration.ofMinutes(30), "it has failed again", () -> times.size() >= 8);
            Duration wait = times.get(7).minus(times.get(6));
            assertThat(wait).isLessThan(Duration.ofMillis(200));
        }
    }

    @Test
    void t15_noThreadKeepsTheProgramAliveAfterAStop() throws InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        var scheduler = new RealScheduler();
        var running = Operator.named("ours")
                .controller(Controller.of(MAPS).reconcile(_ -> Plan.withoutStatus()))
                .start(OperatorEnvironment.of(ApiServer.create(scheduler).as(Caller.ADMIN), scheduler));
        assertThat(TrapServer.comes(running::ready)).isTrue();
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread ->
                        !before.contains(thread) && thread.getName().matches("(reconcile|informer|facts|operator).*"))
                .isNotEmpty()
                .allMatch(Thread::isDaemon);
        assertThat(running.stop(Duration.ofSeconds(5))).isTrue();
    }

    @Test
    void t30_aCacheThatSyncsLateIsWaitedForAndUnreadyIsSaidMeanwhile() throws InterruptedException {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var calls = new AtomicInteger();
            var running = new AtomicReference<RunningOperator>();
            var outage = new ApiFault.Partition();
            sim.begin(outage);
            cluster.operator(ports -> running.set(Operator.named("ours")
                    .controller(of(_ -> {
                        calls.incrementAndGet();
                        return Plan.withoutStatus();
                    }))
                    .start(ports.environment())));
            map(cluster, "a");
            sim.pass(Duration.ofMinutes(10));
            assertThat(calls).hasValue(0);
            assertThat(running.get().ready()).isFalse();
            sim.end(outage);
            sim.eventually(Duration.ofMinutes(1), "it begins", () -> calls.get() == 1);
        }
    }

    @Test
    void t31_nothingIsReconciledOnAnEmptyCache() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var calls = new AtomicInteger();
            cluster.operator(ports -> Operator.named("ours")
                    .controller(of(_ -> {
                        calls.incrementAndGet();
                        return Plan.withoutStatus();
                    }))
                    .controller(Controller.of(Kind.of("not.served.io", "v1", "Nothing", Object.class, Void.class))
                            .reconcile(_ -> Plan.withoutStatus()))
                    .start(ports.environment()));
            map(cluster, "a");
            sim.pass(Duration.ofMinutes(5));
            assertThat(calls).hasValue(0);
        }
    }

    @Test
    void t32_aStopEndsReconcilesAndAStartAfterItWorks() throws InterruptedException, IOException {
        var scheduler = new RealScheduler();
        var server = ApiServer.create(scheduler);
        var atWork = new AtomicInteger();
        var calls = new AtomicInteger();
        var operator = Operator.named("ours").controller(Controller.of(MAPS).reconcile(_ -> {
            atWork.incrementAndGet();
            calls.incrementAndGet();
            TrapServer.pass(A_WHILE);
            atWork.decrementAndGet();
            return Plan.withoutStatus();
        }));
        server.as(Caller.ADMIN)
                .send(io.operatorlib.spi.ApiRequest.of(
                                io.operatorlib.spi.ApiRequest.Method.POST, "/api/v1/namespaces/default/configmaps")
                        .withBody("application/json", "{\"metadata\":{\"name\":\"a\"}}"))
                .close();
        for (int round = 1; round <= 2; round++) {
            var running = operator.start(OperatorEnvironment.of(server.as(Caller.ADMIN), scheduler));
            assertThat(TrapServer.comes(() -> atWork.get() > 0)).isTrue();
            assertThat(running.stop(Duration.ofSeconds(5))).isTrue();
            assertThat(atWork).as("at work after the stop").hasValue(0);
        }
    }

    @Test
    void t33_anObjectThatIsMappedElsewhereIsToldToBoth() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var told = new TreeSet<String>();
            cluster.operator(ports -> Operator.named("ours")
                    .controller(of(seen -> {
                                told.add(seen.meta().name());
                                return Plan.withoutStatus();
                            })
                            .watches(
                                    io.kubernetes.client.openapi.models.V1Secret.class,
                                    secret -> Set.of(new ResourceKey(
                                            "default",
                                            secret.getMetadata().getLabels().get("for")))))
                    .start(ports.environment()));
            map(cluster, "a");
            map(cluster, "b");
            cluster.create(
                    "/api/v1/namespaces/default/secrets", "{\"metadata\":{\"name\":\"s\",\"labels\":{\"for\":\"a\"}}}");
            sim.eventually(Duration.ofMinutes(1), "both are known", () -> told.size() == 2);
            sim.pass(Duration.ofSeconds(10));
            told.clear();
            cluster.patch("/api/v1/namespaces/default/secrets/s", "{\"metadata\":{\"labels\":{\"for\":\"b\"}}}");
            sim.eventually(Duration.ofMinutes(1), "both are told", () -> told.size() == 2);
        }
    }
}
