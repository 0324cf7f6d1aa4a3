package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.QUEUE;
import static io.operatorlib.enginetests.engine.systems.Broker.TENANT;
import static io.operatorlib.enginetests.engine.systems.Broker.TENANTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Meta;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.enginetests.engine.systems.Broker.Status;
import io.operatorlib.external.Comparison;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import testsupport.Slow;

/** The queues hold data, so a lost one is not replaced, and an unknown one is not pruned. */
class DataObjectsTest {
    private static final String RECORDS = "remembered.operatorlib.io/child.data-";

    private final Broker broker = new Broker();

    @BeforeEach
    void declareData() {
        broker.queueKind = QUEUE.holdsData().withoutIds();
        broker.reconciler = seen -> Broker.planQueues(seen).prune(QUEUE);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private Map<String, String> readRecords() {
        JsonObject annotations =
                Json.object(broker.cluster.get(TENANTS + "a").orElseThrow(), "metadata", "annotations");
        var records = new TreeMap<String, String>();
        annotations.keySet().stream()
                .filter(key -> key.startsWith(RECORDS))
                .forEach(key -> records.put(key, Json.text(annotations, key)));
        return records;
    }

    private void lose(String queue) {
        broker.queues.objects().remove(queue);
        broker.settle();
    }

    private void followAdvice() {
        Matcher advice = Pattern.compile("remove the annotation (\\S+) from").matcher(broker.status("a"));
        assertThat(advice.find()).isTrue();
        broker.patch("a", "{'metadata':{'annotations':{'" + advice.group(1) + "':null}}}");
    }

    private static String[] names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "q" + i).toArray(String[]::new);
    }

    @Test
    void aLostObjectReturnsOnlyByThePrintedWayOut() {
        broker.start();
        broker.declare("a", 1, "in", "out");

        lose("in");
        assertThat(broker.queues.objects()).containsOnlyKeys("out");
        assertThat(broker.isReady("a")).isFalse();
        assertThat(broker.status("a")).contains("ObjectLost", "the creation of the queue in");
        assertThat(broker.warnings()).containsOnly("ObjectLost");

        followAdvice();
        assertThat(broker.isReady("a")).isTrue();

        lose("in");
        assertThat(broker.queues.objects()).as("the answer counts once").containsOnlyKeys("out");
    }

    @Test
    void anAcceptedReplacementGetsItsPassword() {
        broker.queueKind = QUEUE.holdsData().identifiedBy(Queue::size); // the size stands in for an ID
        broker.reconciler = seen -> Plan.<Status>withoutStatus()
                .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                        .password("password"))
                .applyWithPassword(QUEUE, "in", new Queue(seen.spec().size()), "a-login", "password");
        broker.start();
        broker.declare("a", 1);
        broker.queues.objects().put("in", new Queue(2));
        broker.declare("a", 2);
        broker.calls.clear();

        followAdvice();

        assertThat(broker.writes()).containsExactly("setPassword in");
    }

    @Test
    void aRestoredObjectEndsTheQuestion() {
        broker.start();
        broker.declare("a", 1, "in");
        lose("in");

        broker.queues.objects().put("in", new Queue(1));
        broker.sim.pass(Duration.ofMinutes(10));

        assertThat(broker.isReady("a")).isTrue();
        assertThat(broker.writes()).containsExactly("create in");
    }

    @Test
    void aLostObjectIsStillRememberedAfterAReplaceAndARestart() {
        broker.start();
        broker.declare("a", 1, "in");
        broker.patch("a", "{'metadata':{'annotations':null}}");

        broker.queues.objects().clear();
        broker.sim.crash();
        broker.settle();

        assertThat(broker.status("a")).contains("ObjectLost");
    }

    @Test
    void aLostObjectCanBeRemovedFromTheSpecAndAddedAgain() {
        broker.start();
        broker.declare("a", 1, "in");
        lose("in");

        broker.declare("a", 1);
        assertThat(readRecords()).isEmpty();
        broker.declare("a", 1, "in");

        assertThat(broker.isReady("a")).isTrue();
    }

    @Test
    void aPlanWithoutAllAnswersForgetsNoLostObject() {
        broker.reconciler = seen -> Broker.USER.find(seen, "a").isEmpty()
                ? Plan.<Status>withoutStatus().prune(QUEUE).apply(Broker.USER, "a", new Broker.User(true))
                : Broker.planQueues(seen).prune(QUEUE);
        broker.start();
        broker.declare("a", 1, "in");
        lose("in");
        broker.usersAnswer = false;

        broker.settle();
        broker.usersAnswer = true;
        broker.sim.pass(Duration.ofMinutes(10));

        assertThat(broker.status("a")).contains("ObjectLost");
    }

    @Test
    void aRestoreOfTheClusterSparesANewerObjectAndPrunesAKnownOne() {
        broker.start();
        broker.declare("a", 1, "old", "other");
        Runnable restore = broker.cluster.server().backup();
        broker.declare("a", 1, "old", "other", "newer");

        restore.run();
        broker.sim.crash();
        broker.settle();
        assertThat(broker.queues.objects()).containsOnlyKeys("old", "other", "newer");
        assertThat(broker.status("a"))
                .contains("ObjectUnknown", "the deletion of the queue newer", "add it to the spec");
        assertThat(broker.warnings()).containsOnly("ObjectUnknown");

        broker.declare("a", 1, "old");
        assertThat(broker.queues.objects()).containsOnlyKeys("old", "newer");
        broker.declare("a", 1, "old", "newer");
        assertThat(broker.isReady("a")).isTrue();
        broker.declare("a", 1, "old");
        assertThat(broker.queues.objects()).containsOnlyKeys("old");
    }

    @Test
    void theCleanupDeletesAnUnknownObjectAndMissesNoLostOne() {
        broker.start();
        broker.declare("a", 1, "lost");
        Runnable restore = broker.cluster.server().backup();
        broker.declare("a", 1, "newer");
        restore.run();
        broker.sim.crash();
        broker.settle();

        broker.delete("a");

        assertThat(broker.exists("a")).isFalse();
        assertThat(broker.queues.objects()).isEmpty();
    }

    @Test
    void theCleanupOfAResourceThatKeepsItsObjectsPrunesNoUnknownOne() {
        broker.declarations = controller -> controller.cleanup(
                "example.com/last", seen -> Broker.planQueues(seen).prune(QUEUE));
        broker.start(system -> system.keptIf(_ -> true));
        broker.declare("a", 1, "old");
        Runnable restore = broker.cluster.server().backup();
        broker.declare("a", 1, "old", "newer");
        restore.run();
        broker.sim.crash();

        broker.delete("a");
        assertThat(broker.status("a")).contains("add it to the spec");
        broker.declare("a", 1, "old", "newer");

        assertThat(broker.exists("a")).isFalse();
        assertThat(broker.queues.objects()).containsOnlyKeys("old", "newer");
        assertThat(broker.writes()).doesNotContain("delete newer");
    }

    @Test
    void aRunningResourceGetsTheProtectionWithoutAQuestionAndCanLoseIt() {
        broker.queueKind = QUEUE;
        broker.start();
        broker.declare("a", 1, "in", "out");

        restartWith(QUEUE.holdsData().withoutIds());
        assertThat(readRecords().values()).containsExactly("listed", "listed");
        assertThat(broker.warnings()).isEmpty();
        assertThat(broker.writes()).containsExactly("create in", "create out");

        restartWith(QUEUE);
        assertThat(readRecords()).isEmpty();
    }

    @Test
    void anObjectThatWaitsWhenItIsFirstRecordedIsProtected() {
        broker.queueKind = QUEUE;
        broker.start();
        broker.declare("a", 1, "in");
        restartWith(QUEUE.holdsData()
                .withoutIds()
                .comparedBy((_, _) -> Comparison.asWanted().waitIf(true, "stopped")));

        lose("in");

        assertThat(broker.queues.objects()).isEmpty();
        assertThat(broker.status("a")).contains("ObjectLost");
    }

    @Test
    void aCleanupThatAppliesALostObjectAsksToo() {
        broker.declarations = controller -> controller.cleanup("example.com/backup", Broker::planQueues);
        broker.start();
        broker.declare("a", 1, "in");
        lose("in");

        broker.delete("a");
        assertThat(broker.writes()).containsExactly("create in");

        followAdvice();
        assertThat(broker.exists("a")).isFalse();
        assertThat(broker.queues.objects()).isEmpty();
    }

    @Test
    void recordsThatExceedTheCopyLeaveTheOtherValuesInIt() {
        broker.reconciler = seen -> seen.spec().size() == 1
                ? Plan.<Status>withoutStatus().remember("imported", "yes")
                : Broker.planQueues(seen);
        broker.start();
        broker.declare("a", 1);
        broker.declare("a", 2, names(700));

        broker.patch("a", "{'metadata':{'annotations':null}}");

        assertThat(RememberedValues.of(broker.cluster.get(TENANTS + "a").orElseThrow())
                        .get("imported"))
                .contains("yes");
        assertThat(readRecords().values()).hasSize(700).containsOnly("listed");
    }

    private void restartWith(ExternalKind<Queue> kind) {
        broker.queueKind = kind;
        broker.sim.crash();
        broker.settle();
    }

    @Test
    void anObjectIsRecordedAlthoughThePlanStopsBeforeItsStep() {
        broker.queueKind = QUEUE;
        broker.reconciler = seen -> Plan.<Status>withoutStatus()
                .apply(new V1Secret().metadata(seen.childMeta("config")))
                .waitUntil(seen.spec().size() > 0, "the size is set")
                .and(Broker.planQueues(seen));
        broker.start();
        broker.declare("a", 1, "in");
        broker.declare("a", 0, "in");
        restartWith(QUEUE.holdsData().withoutIds());

        lose("in");
        broker.declare("a", 1, "in");

        assertThat(broker.status("a")).contains("ObjectLost");
    }

    @Test
    void aRevertDuringTheDeletionsAsksNothing() {
        broker.start(system -> system.callsPerSecond(1));
        broker.declare("a", 1, "x", "y", "z");
        broker.cluster.edit(TENANT, "a", _ -> new Spec("admin", List.of(), 1));
        broker.sim.eventually(
                Duration.ofMinutes(1),
                "a queue is gone",
                () -> broker.queues.objects().size() < 3);

        broker.declare("a", 1, "x", "y", "z");

        assertThat(broker.isReady("a")).isTrue();
        assertThat(broker.warnings()).isEmpty();
        assertThat(readRecords().values()).containsExactly("listed", "listed", "listed");
    }

    @Test
    void anExportInAnotherNamespaceGetsObjectsOfItsOwn() {
        broker.start();
        broker.declare("a", 1, "in");
        JsonObject export = broker.cluster.get(TENANTS + "a").orElseThrow();
        Json.object(export, "metadata").keySet().retainAll(List.of("name", "annotations"));
        broker.delete("a");
        broker.cluster.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"copy\"}}");
        broker.cluster.create(
                Broker.SECRETS.replace("default", "copy"),
                "{\"metadata\":{\"name\":\"admin\"},\"stringData\":{\"token\":\"t0ken\"}}");

        broker.cluster.create("/apis/broker.example.com/v1/namespaces/copy/tenants", export.toString());
        broker.settle();

        assertThat(broker.queues.objects()).containsOnlyKeys("in");
    }

    @Test
    void twoKindsThatWouldShareTheirRecordsAreRefused() {
        var namesake = ExternalKind.of("queue", Broker.User.class);
        var system = ExternalSystem.withUniqueKeys(TENANT, "example.com/broker", Meta::name);

        assertThatThrownBy(() -> system.kind(QUEUE.holdsData().withoutIds(), broker.queues)
                        .kind(namesake, broker.users))
                .hasMessageContaining("give each its own name");
        assertThatThrownBy(() -> system.kind(namesake, broker.users)
                        .kind(QUEUE.holdsData().withoutIds(), broker.queues))
                .hasMessageContaining("give each its own name");
    }

    /** The keys are stored, so a later release must compute the same. */
    @Test
    void theRecordHasItsStoredFormAndTheReconcilerDoesNotSeeIt() {
        var shown = new ArrayList<String>();
        broker.reconciler = seen -> {
            shown.addAll(seen.meta().annotations().keySet());
            return Broker.planQueues(seen);
        };
        broker.start();

        broker.declare("a", 1, "in");

        assertThat(readRecords()).isEqualTo(Map.of(RECORDS + "bfe1f7b0-9b2e6301-8b0f7c8c", "listed"));
        assertThat(shown).noneMatch(key -> key.startsWith(RECORDS));
    }

    @Test
    void manyObjectsCauseNoMoreRequestsAndListingsThanOne() {
        broker.latency = (_, _) -> Duration.ofMillis(20);
        broker.start(system -> system.interval(Duration.ofHours(1)));
        broker.declare("warm-up", 1);

        List<Long> one = countCostOfLife("one", names(1));
        List<Long> many = countCostOfLife("many", names(50));

        assertThat(many.get(0)).isLessThanOrEqualTo(one.get(0));
        assertThat(many.get(1)).isLessThanOrEqualTo(one.get(1) + 2); // a changed annotation hastens the next listings
    }

    /** The writes to Kubernetes and the listings, when the queues are created and pruned. */
    private List<Long> countCostOfLife(String tenant, String... queues) {
        long before = broker.cluster.mutationsByOperator().size();
        broker.calls.clear();
        broker.declare(tenant, 1, queues);
        broker.declare(tenant, 1);
        assertThat(broker.writes()).hasSize(2 * queues.length);
        return List.of(broker.cluster.mutationsByOperator().size() - before, broker.calls.size() - 2L * queues.length);
    }

    @Slow
    @Test
    void recordsBeyondTheRoomForAnnotationsAreRefusedBeforeAnyCreation() {
        broker.start();

        broker.declare("a", 1, names(4000));
        assertThat(broker.writes()).isEmpty();
        assertThat(broker.status("a")).contains("TooManyObjects", "4000 further objects", "over several resources");

        broker.declare("a", 1, names(3000));
        assertThat(broker.isReady("a")).isTrue();
        lose("q2999");
        assertThat(broker.status("a")).contains("ObjectLost");
    }
}
