package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.enginetests.engine.systems.Broker.Status;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.external.RetryAfterException;
import io.operatorlib.testing.InMemoryObjects;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** The Secrets "admin" and "west" name two brokers. All times are simulated. */
class SeveralServersTest {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final Broker broker = new Broker();
    private List<String> western = List.of();

    @BeforeEach
    void planOnlyQueues() {
        broker.reconciler = Broker::planQueues;
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private static ExternalSystem<Spec, Status> declareServers(ExternalSystem<Spec, Status> system) {
        return system.server(tenant -> tenant.spec().secret());
    }

    private void start(int tenants, UnaryOperator<ExternalSystem<Spec, Status>> settings) {
        broker.start(system -> settings.apply(system.deadline(DEADLINE)));
        broker.createSecret("west");
        western = IntStream.range(0, tenants).mapToObj(i -> "t" + i).toList();
        western.forEach(name -> broker.cluster.create(TENANT, name, new Spec("west", List.of(name), 1)));
        broker.declare("healthy", 1, "in");
        assertThat(western).allMatch(broker::isReady);
    }

    private void editWestern() {
        western.forEach(name -> broker.cluster.edit(TENANT, name, spec -> new Spec("west", spec.queues(), 2)));
    }

    private void letHang(String calls) {
        broker.latency = (what, spec) ->
                spec.secret().equals("west") && what.startsWith(calls) ? Duration.ofHours(1) : Duration.ZERO;
        broker.calls.clear();
        editWestern();
        broker.sim.pass(Duration.ofSeconds(3));
    }

    private Duration timeHealthyEdit(int size) {
        Duration begin = broker.sim.elapsed();
        broker.cluster.edit(TENANT, "healthy", spec -> new Spec("admin", spec.queues(), size));
        broker.sim.eventually(
                Duration.ofHours(1),
                "the edit arrives",
                () -> broker.queues.objects().get("in").equals(new Queue(size)));
        return broker.sim.elapsed().minus(begin);
    }

    @LargeOnly
    @ParameterizedTest
    @ValueSource(strings = {"update", "list"})
    void aServerThatHangsDelaysNoEditForAnother(String calls) {
        assertIsolated(12, calls);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"update", "list"})
    void neitherDoesOneWithAHundredResources(String calls) {
        assertIsolated(100, calls);
    }

    private void assertIsolated(int tenants, String calls) {
        start(tenants, SeveralServersTest::declareServers);
        letHang(calls);

        for (int size = 2; size < 5; size++) {
            assertThat(timeHealthyEdit(size)).isLessThan(Duration.ofSeconds(1));
            broker.sim.pass(Duration.ofSeconds(47));
        }

        broker.sim.pass(DEADLINE.multipliedBy(tenants));
        assertThat(western).noneMatch(name -> broker.cluster.isReady(TENANT, name));
        assertThat(western)
                .as("each has had its turn")
                .allMatch(name -> broker.calls.stream()
                        .anyMatch(call -> call.what().matches(calls + " (east/default/)?" + name)));
        assertThat(western)
                .allMatch(name -> broker.status(name)
                        .matches(".*(took longer|no answer within|answered the writes for other).*"));
        broker.latency = (_, _) -> Duration.ZERO;
        broker.sim.pass(Duration.ofMinutes(6));
        assertThat(western).allMatch(name -> broker.cluster.isReady(TENANT, name));
    }

    @LargeOnly
    @ParameterizedTest
    @ValueSource(strings = {"update", "list"})
    void callsThatIgnoreTheirDeadlineHoldUpNoOtherServer(String calls) {
        start(12, SeveralServersTest::declareServers);
        broker.ignoresInterrupts = true;
        letHang(calls);
        broker.sim.pass(Duration.ofMinutes(10));

        assertThat(timeHealthyEdit(2)).isLessThan(Duration.ofSeconds(1));
        assertThat(western).noneMatch(name -> broker.cluster.isReady(TENANT, name));

        broker.latency = (_, _) -> Duration.ZERO;
        broker.sim.pass(Duration.ofMinutes(70));
        assertThat(western).allMatch(name -> broker.cluster.isReady(TENANT, name));
    }

    @Test
    void aWriteThatHangsTakesNoPlaceOfTheSystemOfALaterStep() {
        record Host() {}
        var kind = ExternalKind.of("host", Host.class).holdsNoData();
        var dns = ExternalSystem.withUniqueKeys(TENANT, "example.com/dns", meta -> "east/" + meta.key())
                .server(_ -> "dns")
                .kind(kind, new InMemoryObjects<Host>());
        broker.declarations = controller -> controller.manages(dns);
        broker.reconciler = seen -> Plan.<Status>withoutStatus()
                .apply(kind, seen.meta().name() + "-" + seen.spec().size(), new Host())
                .and(Broker.planQueues(seen))
                .prune(kind);
        start(12, SeveralServersTest::declareServers);

        letHang("update");

        assertThat(timeHealthyEdit(2)).isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void withoutTheDeclarationAllResourcesShareTheWorkers() {
        start(12, system -> system);
        letHang("update");

        assertThat(timeHealthyEdit(2)).isGreaterThan(DEADLINE);
    }

    @Test
    void theResourcesOfOneServerTakeTheirTurnsWithoutAGap() {
        start(12, SeveralServersTest::declareServers);
        broker.latency = (_, _) -> Duration.ofMillis(500);

        editWestern();
        broker.cluster.delete(TENANT, "t11");
        broker.sim.pass(Duration.ofSeconds(15));

        assertThat(western.subList(0, 11)).allMatch(name -> broker.cluster.isReady(TENANT, name));
        assertThat(broker.exists("t11")).isFalse();
    }

    @Test
    void aPauseHoldsOnlyForItsServerAndAResourceCanLeaveIt() {
        start(2, SeveralServersTest::declareServers);
        broker.fault = (_, call) -> {
            if (call.spec(Spec.class).secret().equals("west")) {
                throw new RetryAfterException(Duration.ofMinutes(30), "429");
            }
        };
        broker.settle();
        broker.calls.clear();

        assertThat(timeHealthyEdit(2)).isLessThan(Duration.ofSeconds(1));
        broker.declare("t0", 2, "t0");

        assertThat(broker.cluster.isReady(TENANT, "t0")).isTrue();
        assertThat(broker.calls).noneMatch(call -> call.what().endsWith("t1"));
    }

    @Test
    void eachServerHasTheWholeRate() {
        start(12, system -> declareServers(system).callsPerSecond(1));
        broker.calls.clear();

        editWestern();

        assertThat(timeHealthyEdit(2)).isLessThanOrEqualTo(Duration.ofSeconds(4));
        broker.settle();
        List<Duration> times = broker.calls.stream()
                .filter(call -> call.what().matches(".*[ /]t\\d+"))
                .map(Broker.Call::at)
                .toList();
        for (int i = 1; i < times.size(); i++) {
            assertThat(times.get(i).minus(times.get(i - 1))).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        }
        assertThat(western).allMatch(name -> broker.cluster.isReady(TENANT, name));
    }

    @Test
    void aKeyThatIsNullIsReported() {
        broker.start(system -> system.server(_ -> null));

        broker.declare("a", 1, "in");

        assertThat(broker.status("a")).contains("the key of the server for example.com/broker is null");
    }
}
