package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.LoggedRequest;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** Requests, threads and look-ups at one and at ten times the size. The benchmark {@code Growth} measures the CPU time. */
class GrowthTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** What an operator has needed. */
    private record Cost(long writes, long reads, int reconciles, int parallelPolls) {}

    private static final class Run implements AutoCloseable {
        private final World world = new World();
        private final List<LoggedRequest> requests = new ArrayList<>();
        private final AtomicInteger reconciles = new AtomicInteger();
        private final AtomicInteger polling = new AtomicInteger();
        private final AtomicInteger parallelPolls = new AtomicInteger();
        private final int children;

        Run(int resources, int children) {
            this.children = children;
            IntStream.range(0, resources).forEach(i -> world.greet("g" + i, "a"));
            world.server.observe(request -> {
                if (request.caller().equals("greeter")
                        && !request.resource().equals("leases")
                        && !request.resource().endsWith("reviews")) {
                    requests.add(request);
                }
            });
        }

        SimProcess start(String name) {
            return world.sim.process(
                    name,
                    () -> world.server.as(Caller.user("greeter", Caller.MASTERS)),
                    ports -> Operator.named("greeter")
                            .leaderElection(LeaderElection.lease("greeter"))
                            .controller(Controller.of(World.GREETING)
                                    .owns(V1ConfigMap.class)
                                    .polls(Boolean.class, MINUTE, _ -> {
                                        parallelPolls.accumulateAndGet(polling.incrementAndGet(), Math::max);
                                        ports.scheduler().sleep(Duration.ofMillis(100));
                                        return polling.decrementAndGet() >= 0;
                                    })
                                    .reconcile(seen -> {
                                        reconciles.incrementAndGet();
                                        var plan = Plan.of(new GreetingStatus(children))
                                                .event("Seen", "it was seen");
                                        for (int i = 0; i < children; i++) {
                                            plan = plan.apply(new V1ConfigMap().metadata(seen.childMeta("c" + i)));
                                        }
                                        return plan;
                                    }))
                            .start(ports.environment()));
        }

        /** The cost of the next minute. Only writes that change something count as such. */
        Cost minute() {
            requests.clear();
            reconciles.set(0);
            world.sim.pass(MINUTE);
            long writes = requests.stream().filter(LoggedRequest::changed).count();
            return new Cost(writes, requests.size() - writes, reconciles.get(), parallelPolls.get());
        }

        @Override
        public void close() {
            world.close();
        }
    }

    @LargeOnly
    @Test
    void tenTimesTheResourcesCostTenTimesTheWritesAndNothingElse() {
        var costs = new ArrayList<Cost>();
        for (int resources : List.of(10, 100)) {
            try (var run = new Run(resources, 1)) {
                var leader = run.start("first");
                Cost start = run.minute();
                assertThat(start.writes())
                        .as("a child, an Event, and a status before and after the first poll")
                        .isEqualTo(4L * resources);
                assertThat(start.reconciles()).isLessThanOrEqualTo(4 * resources);
                assertThat(run.minute()).as("at rest").isEqualTo(new Cost(0, 0, 0, start.parallelPolls()));
                costs.add(start);

                run.start("second");
                leader.crash();
                Cost handOver = run.minute();
                assertThat(handOver.writes()).isZero();
                assertThat(handOver.reconciles()).isBetween(resources, 2 * resources);
                assertThat(handOver.reads())
                        .as("each Event is found to exist")
                        .isLessThanOrEqualTo(resources + start.reads());
            }
        }
        assertThat(costs.get(1).reads()).isEqualTo(costs.get(0).reads());
        assertThat(costs.get(1).parallelPolls()).isEqualTo(costs.get(0).parallelPolls());
    }

    @Test
    void theChildrenOfOneResourceShareItsReconciles() {
        try (var run = new Run(1, 100)) {
            run.start("first");
            Cost start = run.minute();
            assertThat(start.writes()).isEqualTo(103);
            assertThat(start.reconciles()).isLessThanOrEqualTo(5);
        }
    }

    @Test
    void lookUpsInOneNamespaceDoNotVisitTheOthers() {
        for (boolean named : List.of(true, false)) {
            assertThat(bytesOfLookUps(100, named)).as("named: %s", named).isLessThan(2 * bytesOfLookUps(10, named));
        }
    }

    /** Each visit of an informer or an object allocates, so the bytes count the visits. */
    private static long bytesOfLookUps(int namespaces, boolean named) {
        try (var world = new World()) {
            var names = IntStream.range(0, namespaces).mapToObj(i -> "n" + i).toList();
            for (String name : names) {
                world.post("/api/v1/namespaces", "{'metadata':{'name':'" + name + "'}}");
                world.post("/api/v1/namespaces/" + name + "/configmaps", "{'metadata':{'name':'a'}}");
            }
            var kind = BuiltInKinds.of(V1ConfigMap.class);
            var client = new KubeClient(world.sim.client(world.server.as(Caller.ADMIN)));
            var caches =
                    new Caches(client, world.sim.scheduler(), named ? names : List.of(), new SimpleMeterRegistry());
            caches.follow(kind, _ -> {});
            caches.start();
            world.sim.pass(Duration.ofSeconds(1));
            var cache = caches.of(kind);
            var key = new ResourceKey("n1", "a");
            var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long least = Long.MAX_VALUE;
            for (int i = 0; i < 10; i++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                int found = cache.ownedBy(key, "none").size() + cache.in("n1").size();
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
                assertThat(found).as("n10 is another namespace").isEqualTo(1);
            }
            caches.stop();
            return least;
        }
    }
}
