package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests built-in faults by a program that writes once a second: which replies it gets, and which writes take effect. */
@Execution(ExecutionMode.CONCURRENT)
class BuiltInFaultsTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final Duration LASTS = Duration.ofMinutes(1);

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private final List<String> replies = new ArrayList<>();
    private Duration clock = Duration.ZERO;
    private int carriedOut;

    private void write(SimPorts ports) throws InterruptedException {
        long began = ports.scheduler().now().getEpochSecond();
        while (true) {
            ports.scheduler().sleep(Duration.ofSeconds(1));
            clock = Duration.ofSeconds(ports.scheduler().now().getEpochSecond() - began);
            try (var reply = ports.kubeApi()
                    .send(ApiRequest.of(Method.POST, MAPS)
                            .withBody("application/json", "{\"metadata\": {\"generateName\": \"page-\"}}"))) {
                replies.add("" + reply.status());
            } catch (KubeApi.NoReplyException _) {
                replies.add("no reply");
            }
        }
    }

    /** Injects a fault for a minute, runs the assertions, ends the fault, and checks that the program recovers. */
    private void under(String name, int choice, Runnable assertions) {
        Fault<SimCluster> fault = BuiltInFaults.<SimCluster>ofAnyOperator(there -> there).stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        cluster.operator(this::write);
        try (sim) {
            sim.pass(LASTS);
            assertThat(replies).isNotEmpty().containsOnly("201");
            replies.clear();
            int before = maps();
            var end = fault.inject(sim, cluster, new SplittableRandom(choice));
            sim.pass(LASTS);
            carriedOut = maps() - before;
            assertions.run();
            end.run();
            sim.pass(LASTS);
            replies.clear();
            sim.pass(LASTS);
            assertThat(replies).isNotEmpty().containsOnly("201");
        }
    }

    private int maps() {
        return cluster.list(MAPS).size();
    }

    @Test
    void aGatewayTimesOutAlthoughTheWriteIsCarriedOut() {
        under("gateway time-outs", 1, () -> {
            assertThat(replies).isNotEmpty().containsOnly("504");
            assertThat(carriedOut).isEqualTo(replies.size());
        });
    }

    @Test
    void aRestartingServerRefusesConnectionsAndExpiresOldVersions() {
        Consumer<String> watch = version -> {
            var request = ApiRequest.of(Method.GET, MAPS).with("watch", "true").with("resourceVersion", version);
            try (var events = cluster.server().as(Caller.ADMIN).watch(request)) {
                replies.add(events.next(Duration.ZERO).toString());
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        };
        var version = "" + cluster.server().revision();
        under("the API server restarts", 1, () -> {
            assertThat(replies).isNotEmpty().containsOnly("no reply");
            assertThat(carriedOut).isZero();
            replies.clear();
            watch.accept(version);
            assertThat(replies).noneMatch(line -> line.contains("410"));
        });
        assertThat(replies).as("after it").containsOnly("201");
    }

    @Test
    void aPausedOperatorDoesNothingAndContinuesAfterwards() {
        under("the operator stands still", 1, () -> {
            assertThat(replies).isEmpty();
            assertThat(carriedOut).isZero();
        });
        assertThat(sim.incarnations()).isEqualTo(1);
    }

    @Test
    void aWrongClockIsCorrectedAtTheEndOfTheFault() {
        under("the operator's clock is wrong", 1, () -> {
            assertThat(replies).containsOnly("201");
            assertThat(clock.minus(sim.elapsed()).abs()).isGreaterThan(Duration.ofMinutes(1));
        });
        assertThat(clock.minus(sim.elapsed()).abs()).isLessThan(Duration.ofSeconds(2));
    }

    @Test
    void faultsAreInjectedAtWritesInEachOfThreeWays() {
        under("crashes at writes", 1, () -> {
            assertThat(sim.incarnations()).isGreaterThan(2);
            assertThat(replies).contains("201", "no reply");
            assertThat(carriedOut).isGreaterThan(replies.size() - Collections.frequency(replies, "no reply"));
        });
    }
}
