package io.operatorlib.enginetests.engine.places;

import static io.operatorlib.enginetests.engine.places.Crowd.APP;
import static io.operatorlib.enginetests.engine.places.Crowd.OTHER;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.places.Crowd.Spec;
import io.operatorlib.enginetests.engine.places.Crowd.Status;
import io.operatorlib.enginetests.engine.places.Server.Health;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.InMemoryObjects;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;
import testsupport.Slow;

/** The plan of each App applies a ConfigMap, and then a topic on the App's broker. A call of a broker has 30 seconds. */
@LargeOnly
class SickServerTest {
    record Topic(int size) {}

    private static final ExternalKind<Topic> TOPIC =
            ExternalKind.of("topic", Topic.class).holdsNoData();
    private static final String SILENT = "the server does not answer";

    private final Crowd crowd = new Crowd();
    private final Map<String, Topic> topics = new HashMap<>();
    private final Map<String, Server> listings = new HashMap<>();
    private final Map<String, Server> writes = new HashMap<>();

    private UnaryOperator<Controller<Spec, Status>> declarations = controller -> controller;

    @AfterEach
    void close() {
        crowd.close();
    }

    private Server listingsOf(String broker) {
        return listings.computeIfAbsent(broker, _ -> new Server());
    }

    private Server writesOf(String broker) {
        return writes.computeIfAbsent(broker, _ -> new Server());
    }

    private final class Client implements ExternalClient<Topic> {
        private final Scheduler scheduler;

        Client(Scheduler scheduler) {
            this.scheduler = scheduler;
        }

        @Override
        public Map<String, Topic> list(ExternalCall call) throws Exception {
            call.beginRequest();
            listingsOf(call.spec(Spec.class).server()).call(scheduler);
            return topics.containsKey(call.owner()) ? Map.of("events", topics.get(call.owner())) : Map.of();
        }

        @Override
        public void create(ExternalCall call, String name, Topic wanted) throws Exception {
            update(call, name, wanted);
        }

        @Override
        public void update(ExternalCall call, String name, Topic wanted) throws Exception {
            writesOf(call.spec(Spec.class).server()).call(scheduler);
            topics.put(call.owner(), wanted);
        }

        @Override
        public void delete(ExternalCall call, String name) {
            topics.remove(call.owner());
        }
    }

    private void start(int count, UnaryOperator<ExternalSystem<Spec, Status>> settings) {
        crowd.start(scheduler -> declarations
                .apply(Crowd.controller())
                .manages(settings.apply(ExternalSystem.withUniqueKeys(APP, "example.com/broker", meta -> meta.name())
                        .kind(TOPIC, new Client(scheduler))))
                .reconcile(seen -> Crowd.planSettings(seen)
                        .apply(TOPIC, "events", new Topic(seen.spec().size()))));
        crowd.populate(count);
    }

    private void start(int count, boolean declaresServers) {
        start(count, system -> declaresServers ? system.server(app -> app.spec().server()) : system);
    }

    private Duration timeEditOfTopic(String name) {
        var wanted = new Topic(crowd.edit(name));
        return crowd.time(() -> wanted.equals(topics.get(name)));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"HANGS, false, 8", "HANGS, true, 4", "BLOCKS, false, 8", "BLOCKS, true, 4"})
    void anEditRunsUpToTheStepOfABrokerThatIsDown(Health health, boolean declaresServers, int places) {
        start(300, declaresServers);
        listingsOf("east").fallSick(health, ofSeconds(29));
        listingsOf("").fallSick(health, ofSeconds(29));
        crowd.pass(120);

        assertThat(crowd.timeEdit("east-150")).isLessThan(ofSeconds(5));
        assertThat(crowd.condition("east-150", "Reconciled"))
                .startsWith("False Waiting")
                .contains("each topic can be listed", SILENT);
        crowd.pass(60);
        assertThat(crowd.countReady()).isZero();
        assertThat(listingsOf("east").mostOpen).isEqualTo(places);
        assertThat(crowd.operator().waitingCalls())
                .contains("App default/east-299: the listing of Topic waits for its turn at example.com/broker");

        listings.values().forEach(server -> server.health = Health.WELL);
        crowd.awaitAllReady(ofMinutes(2));
        assertThat(topics).containsEntry("east-150", new Topic(2));
    }

    @ParameterizedTest
    @CsvSource({"false, 8", "true, 4"})
    void anEditAndANewResourceGoBeforeTheRoutineListingsOfASlowBroker(boolean declaresServers, int places) {
        start(300, declaresServers);
        listingsOf("east").fallSick(Health.SLOW, ofSeconds(25));
        crowd.pass(120);

        assertThat(crowd.timeEdit("east-150")).isLessThanOrEqualTo(ofSeconds(51));
        crowd.cluster.create(APP, "new", new Spec(1, "east"));
        assertThat(crowd.time(() -> topics.containsKey("new"))).isLessThanOrEqualTo(ofSeconds(51));
        assertThat(crowd.countReady()).isGreaterThanOrEqualTo(300);
        assertThat(listingsOf("east").mostOpen).isEqualTo(places);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"HANGS, false, 4", "HANGS, true, 2", "SLOW, false, 4", "SLOW, true, 2"})
    void aPlanRunsUpToItsWriteWhileOtherWritesWaitForTheBroker(Health health, boolean declaresServers, int places) {
        start(100, declaresServers);
        writesOf("east").fallSick(health, ofSeconds(25));
        crowd.editAll();
        crowd.pass(20);

        assertThat(crowd.timeEdit("east-90")).isLessThan(ofSeconds(5));
        assertThat(crowd.condition("east-90", "Reconciled"))
                .contains("example.com/broker has answered the writes for other resources");
        assertThat(crowd.operator().waitingCalls())
                .contains("App default/east-90: a write waits for its turn at example.com/broker");
        crowd.pass(180);
        assertThat(writesOf("east").mostOpen).isEqualTo(places);

        writesOf("east").health = Health.WELL;
        crowd.awaitAllReady(ofMinutes(3));
    }

    /** The limits are what release 0.5.0 reached with its fixed numbers of workers and polls. */
    @Slow
    @ParameterizedTest
    @CsvSource({
        "false, 20, false, 28",
        "false, 100, false, 32",
        "true, 20, false, 16",
        "true, 100, false, 16",
        "false, 40, true, 16",
        "true, 40, true, 8"
    })
    void aBlockingClientHasFewCallsOpen(boolean declaresServers, int count, boolean edits, int limit) {
        start(count, declaresServers);
        listingsOf("east").fallSick(Health.BLOCKS, ofSeconds(edits ? 45 : 100));

        for (int round = 0; round < 12; round++) {
            if (edits) {
                crowd.editAll();
            }
            crowd.pass(32);
        }

        assertThat(listingsOf("east").mostOpen).isBetween(1, limit);
    }

    @Test
    @ShortCase
    void twoSickBrokersLeaveRoomForAThird() {
        start(12, true);
        crowd.create(12, "west");
        crowd.awaitAllReady(ofMinutes(1));
        listingsOf("east").fallSick(Health.HANGS, Duration.ZERO);
        listingsOf("west").fallSick(Health.HANGS, Duration.ZERO);
        crowd.pass(65);

        assertThat(timeEditOfTopic(OTHER)).isLessThanOrEqualTo(ofSeconds(1));
        assertThat(crowd.condition(OTHER, "Reconciled")).doesNotContain(SILENT);
    }

    @Test
    void retriesLeaveHalfOfThePlacesOfASystemThatDeclaresNoServers() {
        start(20, false);
        listingsOf("east").fallSick(Health.HANGS, Duration.ZERO);
        crowd.pass(300);

        assertThat(listingsOf("east").open).isEqualTo(4);
        assertThat(timeEditOfTopic(OTHER)).isLessThanOrEqualTo(ofSeconds(1));
    }

    @Test
    void aStartBehindARateLimitChangesNoCondition() {
        start(100, system -> system.callsPerSecond(5));
        listingsOf("east").fallSick(Health.SLOW, ofSeconds(10));
        int writesBefore = crowd.cluster.mutationsByOperator().size();

        crowd.sim.crash();
        crowd.pass(300);

        assertThat(crowd.countReady()).isEqualTo(101);
        assertThat(crowd.cluster.mutationsByOperator().stream().skip(writesBefore))
                .noneMatch(request -> request.resource().equals("apps"));
    }

    @Test
    void aCleanupOfKeptObjectsWaitsForItsOwnListingWhileOtherHostsAreDown() {
        var backedUp = new HashSet<String>();
        declarations = controller -> controller.cleanup("example.com/backup", seen -> {
            TOPIC.find(seen, "events").ifPresent(_ -> backedUp.add(seen.meta().name()));
            return Plan.withoutStatus();
        });
        start(60, system -> system.keptIf(_ -> true));
        listingsOf("east").fallSick(Health.HANGS, Duration.ZERO);
        crowd.time(() -> crowd.condition(OTHER, "Reconciled").contains(SILENT));
        assertThat(crowd.condition(OTHER, "Reconciled")).contains(SILENT);

        crowd.cluster.delete(APP, OTHER);

        assertThat(crowd.time(() -> !crowd.exists(OTHER))).isLessThan(ofMinutes(8));
        assertThat(backedUp).containsExactly(OTHER);
    }

    @Test
    void theWritesOfAnIndependentPartDoNotWaitForAnotherSystem() {
        record Entry(int size) {}
        var entry = ExternalKind.of("entry", Entry.class).holdsNoData();
        var directory = new InMemoryObjects<Entry>();
        var plans = new AtomicInteger();
        crowd.start(scheduler -> Crowd.controller()
                .manages(ExternalSystem.withUniqueKeys(APP, "example.com/broker", meta -> meta.name())
                        .kind(TOPIC, new Client(scheduler)))
                .manages(ExternalSystem.withUniqueKeys(APP, "example.com/directory", meta -> meta.name())
                        .kind(entry, slowly(directory, scheduler)))
                .reconcile(seen -> {
                    assertThat(plans.incrementAndGet()).isLessThan(2000);
                    Plan<Status> none = Plan.withoutStatus();
                    return Crowd.planSettings(seen)
                            .independently(none.apply(
                                    TOPIC, "events", new Topic(seen.spec().size())))
                            .independently(none.apply(
                                    entry,
                                    seen.meta().name(),
                                    new Entry(seen.spec().size())));
                }));
        crowd.populate(40);
        writesOf("east").fallSick(Health.HANGS, Duration.ZERO);

        crowd.editAll();
        crowd.pass(20);

        assertThat(crowd.sim.escaped()).isEmpty();
        assertThat(directory.objects().values())
                .as("all but the four whose plans hang at the broker")
                .filteredOn(each -> each.size() == 2)
                .hasSize(36);
    }

    /** A client whose updates take 300 ms. */
    @SuppressWarnings("unchecked") // a proxy of the same interface
    private static <D> ExternalClient<D> slowly(ExternalClient<D> client, Scheduler scheduler) {
        return Reflection.newProxy(ExternalClient.class, (_, method, arguments) -> {
            if (method.getName().equals("update")) {
                scheduler.sleep(Duration.ofMillis(300));
            }
            return method.invoke(client, arguments);
        });
    }

    @Test
    void aCleanupWaitsForTheBrokerAndSaysSo() {
        start(100, false);
        listingsOf("east").fallSick(Health.HANGS, Duration.ZERO);
        crowd.pass(120);

        crowd.cluster.delete(APP, "east-50");
        crowd.pass(120);
        assertThat(crowd.condition("east-50", "Reconciled"))
                .contains("each topic can be listed", "remove the finalizer");
        assertThat(topics).containsKey("east-50");

        listingsOf("east").health = Health.WELL;
        assertThat(crowd.time(() -> !crowd.exists("east-50"))).isLessThan(ofMinutes(2));
        assertThat(topics).doesNotContainKey("east-50");
    }
}
