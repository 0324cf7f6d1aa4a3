package io.operatorlib.enginetests.engine.systems;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A topic is deleted by mistake, and a producer's next message creates it again: empty, and with a new ID. */
class ReplacedObjectsTest {
    record Spec(List<String> topics) {}

    record Status() {}

    record Topic(int partitions, @Nullable String id) {}

    private static final Kind<Spec, Status> APP = Kind.of("broker.example.com", "v1", "App", Spec.class, Status.class);
    private static final String PATH = "/apis/broker.example.com/v1/namespaces/default/apps/a";
    private static final String RECORDS = "remembered.operatorlib.io/child.data-";
    private static final ExternalKind<Topic> TOPIC = ExternalKind.of("topic", Topic.class)
            .comparing(Topic::partitions)
            .holdsData()
            .withoutIds();
    private static final Topic OF_PRODUCER = new Topic(1, "of the producer");

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private final Map<String, Topic> topics = new TreeMap<>();
    private ExternalKind<Topic> kind = TOPIC.identifiedBy(Topic::id);
    private int created;

    private final class Topics implements ExternalClient<Topic> {
        @Override
        public Map<String, Topic> list(ExternalCall call) {
            return Map.copyOf(topics);
        }

        @Override
        public void create(ExternalCall call, String name, Topic wanted) {
            topics.put(name, new Topic(wanted.partitions(), "id " + ++created));
        }

        @Override
        public void update(ExternalCall call, String name, Topic wanted) {
            topics.computeIfPresent(name, (_, found) -> new Topic(wanted.partitions(), found.id()));
        }

        @Override
        public void delete(ExternalCall call, String name) {
            topics.remove(name);
        }
    }

    @AfterEach
    void close() {
        sim.close();
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var plan = Plan.of(new Status());
        for (String name : seen.spec().topics()) {
            plan = plan.apply(TOPIC, name, new Topic(3, null));
        }
        return plan.prune(TOPIC).condition(Condition.ready(true, "Provisioned", ""));
    }

    private void start() {
        sim.allowRepeatedEffects();
        cluster.operator(ports -> Operator.named("apps")
                .crd(Crd.hub(APP))
                .controller(Controller.of(APP)
                        .manages(ExternalSystem.withUniqueKeys(APP, "example.com/broker", Meta::name)
                                .kind(kind, new Topics())
                                .keptIf(_ -> false))
                        .reconcile(ReplacedObjectsTest::reconcile))
                .start(ports.environment()));
        settle();
        cluster.create(APP, "a", new Spec(List.of("orders")));
        settle();
        assertThat(cluster.isReady(APP, "a")).isTrue();
    }

    private void settle() {
        sim.pass(Duration.ofMinutes(5));
    }

    private void replaceBy(Topic topic) {
        topics.put("orders", topic);
        settle();
    }

    private void restartWith(ExternalKind<Topic> other) {
        kind = other;
        sim.crash();
        settle();
    }

    private String readStatus() {
        return Json.object(cluster.get(PATH).orElseThrow(), "status").toString();
    }

    private Map<String, String> readRecords() {
        var records = new TreeMap<String, String>();
        Json.object(cluster.get(PATH).orElseThrow(), "metadata", "annotations")
                .asMap()
                .forEach((key, value) -> {
                    if (key.startsWith(RECORDS)) {
                        records.put(key.substring(RECORDS.length()), value.getAsString());
                    }
                });
        return records;
    }

    private void followAdvice() {
        Matcher advice = Pattern.compile("remove the annotation (\\S+) from").matcher(readStatus());
        assertThat(advice.find()).isTrue();
        cluster.patch(PATH, "{\"metadata\":{\"annotations\":{\"" + advice.group(1) + "\":null}}}");
        settle();
    }

    private void assertThatItAsks() {
        assertThat(cluster.isReady(APP, "a")).isFalse();
        assertThat(readStatus()).contains("ObjectLost", "the topic orders: it has another ID", "from a dump");
    }

    @Test
    void aReplacedObjectIsLostUntilAUserAcceptsIt() {
        start();

        replaceBy(OF_PRODUCER);
        restartWith(kind);
        assertThatItAsks();
        assertThat(topics).as("it gets no update").containsEntry("orders", OF_PRODUCER);
        assertThat(cluster.list("/api/v1/namespaces/default/events").toString()).contains("ObjectLost");

        followAdvice();
        assertThat(cluster.isReady(APP, "a")).isTrue();
        assertThat(topics).containsEntry("orders", new Topic(3, OF_PRODUCER.id()));

        replaceBy(new Topic(3, "third"));
        assertThatItAsks();
    }

    @Test
    void aReportedLossDoesNotEndWhenSomebodyCreatesTheObject() {
        start();
        topics.clear();
        settle();
        assertThat(readStatus()).contains("ObjectLost", "the creation of the topic orders");

        replaceBy(OF_PRODUCER);

        assertThatItAsks();
    }

    @Test
    void theReturnOfTheOriginalEndsTheQuestion() {
        start();
        Topic original = topics.get("orders");
        replaceBy(OF_PRODUCER);

        replaceBy(original);
        sim.pass(Duration.ofMinutes(20));

        assertThat(cluster.isReady(APP, "a")).isTrue();
    }

    @Test
    void anEmptyObjectThatAUserHasAskedForNeedsNoSecondAnswer() {
        start();
        topics.clear();
        settle();

        followAdvice();

        assertThat(cluster.isReady(APP, "a")).isTrue();
        assertThat(topics).containsEntry("orders", new Topic(3, "id 2"));
        replaceBy(OF_PRODUCER);
        assertThatItAsks();
    }

    @Test
    void anObjectThatIsPrunedAndAddedAgainAsksNothing() {
        start();

        cluster.edit(APP, "a", _ -> new Spec(List.of()));
        settle();
        assertThat(readRecords()).isEmpty();
        cluster.edit(APP, "a", _ -> new Spec(List.of("orders")));
        settle();

        assertThat(cluster.isReady(APP, "a")).isTrue();
        assertThat(created).isEqualTo(2);
    }

    @Test
    void withoutAStoredIdThePresentObjectIsAdopted() {
        kind = TOPIC;
        start();
        replaceBy(new Topic(3, "second"));

        restartWith(TOPIC.identifiedBy(Topic::id));
        assertThat(cluster.isReady(APP, "a")).isTrue();

        replaceBy(OF_PRODUCER);
        assertThatItAsks();
    }

    @Test
    void anIdThatIsNotKnownYetIsNeitherStoredNorCompared() {
        kind = TOPIC;
        start();
        replaceBy(new Topic(3, null));
        restartWith(TOPIC.identifiedBy(Topic::id));
        replaceBy(new Topic(3, "late"));

        replaceBy(new Topic(3, null));
        assertThat(cluster.isReady(APP, "a")).isTrue();

        replaceBy(OF_PRODUCER);
        assertThatItAsks();
    }

    @Test
    void theIdSurvivesAReplaceOfTheResource() {
        start();
        cluster.patch(PATH, "{\"metadata\":{\"annotations\":null}}");

        replaceBy(OF_PRODUCER);

        assertThatItAsks();
    }

    /** The keys are stored, so a later release must compute the same. Release 0.5.0 protects an object only for the value {@code listed}. */
    @Test
    void theIdHasAKeyOfItsOwn() {
        start();

        assertThat(readRecords())
                .isEqualTo(Map.of(
                        "e21eaa39-840a31d1-11acaa71", "listed", "e21eaa39-id-840a31d1-11acaa71", "862b9cd35b22feef"));
    }
}
