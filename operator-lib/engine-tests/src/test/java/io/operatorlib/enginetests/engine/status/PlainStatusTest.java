package io.operatorlib.enginetests.engine.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The status of APIs that have their own conditions, or none. */
class PlainStatusTest {
    private static final Kind<TopicSpec, TopicStatus> TOPIC =
            Kind.of("example.com", "v1", "Topic", TopicSpec.class, TopicStatus.class);
    private static final String PATH = "/apis/example.com/v1/namespaces/default/topics/a";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration OFTEN = Duration.ofSeconds(7);
    private static final String OPEN = "'x-kubernetes-preserve-unknown-fields': true";
    private static final String ITEMS =
            "'properties': {'observedGeneration': {'type': 'integer'}, 'conditions': {'type': 'array', 'items': {'type': 'object', ";

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private boolean brokerIsDown;
    private int reconciles;

    record TopicSpec(int partitions) {}

    record TopicStatus(long observedGeneration, List<Map<String, String>> conditions) {}

    record Size(int size) {}

    record CreateTopic() implements ExternalAction {}

    @AfterEach
    void close() {
        sim.close();
    }

    private static Operator withPlainStatus(Operator operator) {
        // region plain-status
        return operator.options(ControllerOptions.of(TOPIC).plainStatus());
        // endregion
    }

    @Test
    void conditionsAreStoredAsPlannedAndANewTimeAloneIsNoChange() {
        start(
                OPEN,
                true,
                seen -> Plan.of(new TopicStatus(
                                7,
                                List.of(
                                        Map.of(
                                                "type",
                                                "Warning",
                                                "message",
                                                "first",
                                                "lastTransitionTime",
                                                seen.now().toString()),
                                        Map.of(
                                                "type",
                                                "Warning",
                                                "message",
                                                "partitions: " + seen.spec().partitions()),
                                        Map.of("untyped", "yes"))))
                        .remember("key", "value"));
        String time = Json.text(condition(0), "lastTransitionTime");
        assertThat(status()).isEqualTo(Json.parse("""
                {'observedGeneration': 7, 'conditions': [{'type': 'Warning', 'message': 'first', 'lastTransitionTime': '%s'},
                 {'type': 'Warning', 'message': 'partitions: 1'}, {'untyped': 'yes'}]}""".formatted(time)));
        sim.crash();
        assertAtRest();

        cluster.patch(PATH + "/status", "{\"status\": {\"foreign\": 1}}");
        cluster.edit(TOPIC, "a", _ -> new TopicSpec(2));
        sim.pass(MINUTE);
        assertThat(status().toString())
                .contains("partitions: 2", "foreign", time)
                .doesNotContain("partitions: 1");
    }

    @Test
    void aFailureThatIsNotRetriedStillReachesTheStatus() {
        start(
                OPEN,
                true,
                seen -> Plan.of(new TopicStatus(
                                1,
                                List.of(Map.of(
                                        "type", seen.lastOutcome() instanceof Outcome.Failed ? "Failed" : "Running"))))
                        .apply(new V1ConfigMap().metadata(seen.childMeta("INVALID"))));

        assertThat(Json.text(condition(0), "type")).isEqualTo("Failed");
    }

    @Test
    void withoutTheOptionARepeatedTypeIsReported() {
        start(
                OPEN,
                false,
                _ -> Plan.of(new TopicStatus(1, List.of(Map.of("type", "Warning"), Map.of("type", "Warning")))));
        assertThat(events()).contains("ConditionRepeated", "plainStatus");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'required': ['by'], 'properties': {'by': {'type': 'string'}}",
                "'properties': {'type': {'type': 'string', 'enum': ['Accepted']}}"
            })
    void aCrdThatRefusesReconciledGetsThePlannedStatus(String item) {
        start(
                ITEMS + OPEN + ", " + item + "}}}",
                false,
                _ -> Plan.of(new TopicStatus(1, List.of(Map.of("type", "Accepted", "by", "me"))))
                        .remember("key", "value"));
        assertThat(status())
                .isEqualTo(Json.parse("{'observedGeneration': 1, 'conditions': [{'type': 'Accepted', 'by': 'me'}]}"));
        assertThat(events()).doesNotContain("StatusRefused");
        assertAtRest();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'properties': {'observedGeneration': {'type': 'integer'}}",
                ITEMS + "'properties': {'type': {'type': 'string'}, 'status': {'type': 'string'}}}}}",
                ITEMS + OPEN
                        + ", 'required': ['observedGeneration'], 'properties': {'observedGeneration': {'type': 'integer'}}}}}"
            })
    void aCrdThatDropsOrRefusesWhatTheLibraryAddsCausesNoWriteAtRest(String schema) {
        start(schema, false, _ -> Plan.of(new TopicStatus(0, List.of())).remember("key", "value"));
        assertThat(Json.number(0, status(), "observedGeneration")).isEqualTo(1);
        assertAtRest();
    }

    @Test
    void aFailedStepIsAnEventAndIsNotReady() {
        brokerIsDown = true;
        start(
                OPEN,
                true,
                _ -> Plan.of(new TopicStatus(1, List.of(Map.of("type", "Ready", "status", "True"))))
                        .condition(Condition.of("Sized", true, "Sized", ""))
                        .run(new CreateTopic()));
        assertThat(condition(0)).isEqualTo(Json.parse("{'type': 'Ready', 'status': 'Unknown'}"));
        assertThat(condition(1).keySet())
                .containsExactlyInAnyOrder("type", "status", "reason", "message", "lastTransitionTime");
        assertThat(events()).contains("the broker is down");

        brokerIsDown = false;
        sim.eventually(
                MINUTE.multipliedBy(2),
                "ready",
                () -> Json.text(condition(0), "status").equals("True"));
    }

    @ParameterizedTest
    @CsvSource({"declared, false", "declared, true", "refused, false", "dropped, false"})
    void aStatusWithoutAPlaceForTheFailureDoesNotShowAnEditThatHasFailed(String reconciled, boolean readsOutcome) {
        String size = "'properties': {'size': {'type': 'integer'}";
        String schema = switch (reconciled) {
            case "declared" -> OPEN;
            case "refused" ->
                size + ", 'conditions': {'type': 'array', 'items': {'type': 'object', 'required': ['by'],"
                        + " 'properties': {'by': {'type': 'string'}}}}}";
            default -> size + "}";
        };
        var kind = Kind.of("example.com", "v1", "Topic", TopicSpec.class, Size.class);
        var shown = new ArrayList<Integer>();
        createTopic(schema);
        var operator = Operator.named("topics")
                .controller(handleCreation(Controller.of(kind)).reconcile(seen -> {
                    seen.status().ifPresent(status -> shown.add(status.size()));
                    boolean failed = readsOutcome && seen.lastOutcome() instanceof Outcome.Failed;
                    var plan = Plan.of(new Size(failed ? -1 : seen.spec().partitions()));
                    return seen.spec().partitions() == 1 ? plan : plan.run(new CreateTopic());
                }));
        var options = ControllerOptions.of(kind);
        cluster.operator(ports -> operator.options(reconciled.equals("declared") ? options.plainStatus() : options)
                .start(ports.environment()));
        sim.pass(MINUTE);

        brokerIsDown = true;
        cluster.edit(TOPIC, "a", _ -> new TopicSpec(5));
        sim.pass(MINUTE);
        assertThat(Json.number(0, status(), "size")).isEqualTo(readsOutcome ? -1 : 1);
        assertThat(shown).isNotEmpty().doesNotContain(5);
        assertThat(events()).contains("the broker is down");

        brokerIsDown = false;
        sim.eventually(MINUTE.multipliedBy(5), "the new size", () -> Json.number(0, status(), "size") == 5);
    }

    @Test
    void aPlanThatWaitsStoresItsStatus() {
        start(OPEN, true, _ -> Plan.of(new TopicStatus(7, List.of())).waitUntil(false, "the backup has ended"));

        assertThat(Json.number(0, status(), "observedGeneration")).isEqualTo(7);
    }

    @Test
    void aWaitingPlanRewritesReadyOnlyIfMoreThanItsTimesChange() {
        start(OPEN, true, seen -> {
            var ready = Map.of(
                    "type",
                    "Ready",
                    "status",
                    "True",
                    "lastUpdateTime",
                    seen.now().toString(),
                    "partitions",
                    String.valueOf(seen.spec().partitions()));
            return Plan.of(new TopicStatus(1, List.of(ready))).waitUntil(false, "the backup has ended");
        });
        var first = condition(0);
        assertThat(Json.text(first, "status")).isEqualTo("Unknown");
        sim.pass(MINUTE.multipliedBy(5));
        assertThat(condition(0)).isEqualTo(first);

        cluster.edit(TOPIC, "a", _ -> new TopicSpec(2));
        sim.pass(MINUTE);
        assertThat(Json.text(condition(0), "partitions")).isEqualTo("2");
        assertThat(condition(0).get("lastUpdateTime")).isNotEqualTo(first.get("lastUpdateTime"));
    }

    // region error-status
    static Plan<TopicStatus> reconcile(Observed<TopicSpec, TopicStatus> seen) {
        var condition = seen.lastOutcome() instanceof Outcome.Failed failed
                ? Map.of("type", "NotReady", "status", "True", "message", failed.message())
                : Map.of("type", "Ready", "status", "True");
        var status = new TopicStatus(seen.meta().generation(), List.of(condition));
        return Plan.of(status).run(new CreateTopic());
    }
    // endregion

    @Test
    void aFailureInTheFormatOfTheApiEndsWithoutAnyEvent() {
        brokerIsDown = true;
        startWithoutTimer(OPEN, true, PlainStatusTest::reconcile);
        assertThat(condition(0))
                .isEqualTo(Json.parse("{'type': 'NotReady', 'status': 'True', 'message': 'the broker is down'}"));

        brokerIsDown = false;
        sim.eventually(
                MINUTE.multipliedBy(2),
                "ready",
                () -> Json.text(condition(0), "type").equals("Ready"));
    }

    private void start(String schema, boolean plain, Reconciler<TopicSpec, TopicStatus> reconciler) {
        startWithoutTimer(schema, plain, seen -> {
            reconciles++;
            return reconciler.reconcile(seen).requeueAfter(OFTEN);
        });
    }

    private void createTopic(String schema) {
        cluster.create(Json.parse("""
                {'apiVersion': 'apiextensions.k8s.io/v1', 'kind': 'CustomResourceDefinition', 'metadata': {'name': 'topics.example.com'},
                 'spec': {'group': 'example.com', 'scope': 'Namespaced', 'names': {'kind': 'Topic', 'plural': 'topics'},
                  'versions': [{'name': 'v1', 'served': true, 'storage': true, 'subresources': {'status': {}},
                   'schema': {'openAPIV3Schema': {'type': 'object', 'properties': {
                    'spec': {'type': 'object', %s}, 'status': {'type': 'object', %s}}}}}]}}""".formatted(OPEN, schema)));
        cluster.create(TOPIC, "a", new TopicSpec(1));
    }

    private <S, T> Controller<S, T> handleCreation(Controller<S, T> controller) {
        return controller.handles(CreateTopic.class, (_, _, _) -> {
            if (brokerIsDown) {
                throw new IOException("the broker is down");
            }
        });
    }

    private void startWithoutTimer(String schema, boolean plain, Reconciler<TopicSpec, TopicStatus> reconciler) {
        createTopic(schema);
        var operator = Operator.named("topics")
                .controller(handleCreation(Controller.of(TOPIC)).reconcile(reconciler));
        cluster.operator(ports -> (plain ? withPlainStatus(operator) : operator).start(ports.environment()));
        sim.pass(MINUTE);
    }

    /** Counts requests, also those that the API server refuses or that change nothing. */
    private void assertAtRest() {
        int before = reconciles;
        int writes = sim.tried().size();
        sim.pass(MINUTE.multipliedBy(2));
        assertThat(reconciles).isGreaterThan(before + 10);
        assertThat(sim.tried()).isNotEmpty().hasSize(writes);
    }

    private JsonObject status() {
        return Json.object(cluster.get(PATH).orElseThrow(), "status");
    }

    private JsonObject condition(int index) {
        return Json.objects(status(), "conditions").get(index);
    }

    private String events() {
        return cluster.list("/apis/events.k8s.io/v1/namespaces/default/events").toString();
    }
}
