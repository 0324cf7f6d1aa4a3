package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.enginetests.engine.systems.Broker.Call;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.external.RetryAfterException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** A broker that allows ten calls a second. All times are simulated. */
class CallLimitTest {
    private final Broker broker = new Broker();

    @AfterEach
    void close() {
        broker.close();
    }

    @LargeOnly
    @Test
    void aHundredResourcesShareTheLimit() {
        assertFairAndWithinLimit(100);
    }

    @Slow
    @Test
    void aThousandResourcesShareTheLimit() {
        assertFairAndWithinLimit(1000);
    }

    private void assertFairAndWithinLimit(int tenants) {
        Duration round = Duration.ofMillis(400L * tenants).plusMinutes(1);
        List<String> names = IntStream.range(0, tenants).mapToObj(i -> "t" + i).toList();
        broker.reconciler = Broker::planQueues;
        broker.start(system -> system.callsPerSecond(10));

        names.forEach(name -> broker.cluster.create(TENANT, name, new Spec("admin", List.of(name), 1)));
        broker.sim.pass(round.multipliedBy(2));
        assertThat(names).allMatch(broker::isReady);
        assertThat(broker.writes()).hasSize(tenants);

        int before = broker.calls.size();
        broker.sim.quiet(round);
        assertThat(broker.calls.stream().skip(before).map(Call::what).distinct())
                .hasSize(tenants)
                .allMatch(what -> what.startsWith("list"));

        broker.cluster.edit(TENANT, "t0", spec -> new Spec("admin", spec.queues(), 2));
        broker.sim.eventually(
                Duration.ofSeconds(10),
                "an edit does not wait for a round of listings",
                () -> broker.queues.objects().get("t0").size() == 2);
        for (int i = 10; i < broker.calls.size(); i++) {
            assertThat(broker.calls.get(i).at().minus(broker.calls.get(i - 10).at()))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"list", "update"})
    void noResourceCallsDuringThePauseForWhichTheSystemAsks(String refused) {
        broker.start(system -> system.callsPerSecond(10));
        broker.declare("a", 1, "in");
        broker.declare("b", 1, "out");
        broker.fault = (what, _) -> {
            if (what.startsWith(refused)) {
                broker.calls.clear();
                broker.fault = (_, _) -> {};
                throw new RetryAfterException(Duration.ofMinutes(5), "429");
            }
        };

        broker.declare("a", 2, "in");
        assertThat(broker.calls).isEmpty();
        assertThat(broker.isReady("a")).isFalse();
        broker.settle();

        assertThat(broker.queues.objects()).containsEntry("in", new Queue(2));
        assertThat(broker.isReady("a") && broker.isReady("b")).isTrue();
    }

    @Test
    void aServerThatHangsDoesNotDelayTheResourcesOfAnother() {
        List<String> names = IntStream.range(0, 20).mapToObj(i -> "t" + i).toList();
        broker.reconciler = Broker::planQueues;
        broker.hangs = spec -> spec.secret().equals("west");
        broker.start();
        broker.createSecret("west");
        names.forEach(name -> broker.cluster.create(TENANT, name, new Spec("west", List.of(name), 1)));
        broker.settle();

        broker.cluster.create(TENANT, "a", new Spec("admin", List.of("in"), 1));
        broker.sim.pass(Duration.ofSeconds(5));
        assertThat(broker.isReady("a")).isTrue();

        broker.hangs = _ -> false;
        broker.settle();
        assertThat(names).allMatch(broker::isReady);
    }

    @Test
    void waitingForTheLimitDoesNotCountAgainstTheDeadlineOfAListing() {
        broker.reconciler = Broker::planQueues;
        broker.requestsPerListing = 100;
        broker.start(system -> system.callsPerSecond(10).deadline(Duration.ofSeconds(1)));

        broker.declare("a", 1, "in");
        broker.declare("a", 2, "in");
        assertThat(broker.isReady("a")).isTrue();

        broker.delete("a");
        assertThat(broker.exists("a")).isFalse();
    }
}
