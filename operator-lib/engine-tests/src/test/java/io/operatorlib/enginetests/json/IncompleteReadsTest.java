package io.operatorlib.enginetests.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.UnreadValues;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** Specs and statuses that their classes read only in part, without the module for fabric8. */
class IncompleteReadsTest {
    private static final Kind<TaskSpec, TaskStatus> TASK =
            Kind.of("example.com", "v1", "Task", TaskSpec.class, TaskStatus.class);
    private static final Kind<TaskSpec, TaskStatus> POOL =
            Kind.of("example.com", "v1", "Pool", TaskSpec.class, TaskStatus.class);
    private static final String ROOT = "/apis/example.com/v1/namespaces/default/";

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private final List<Observed<TaskSpec, TaskStatus>> observations = new ArrayList<>();

    interface Extensible {
        @JsonAnySetter
        default void put(String name, Object value) {}
    }

    static class Settings implements Extensible {
        @JsonAlias("verbosity")
        int level;
    }

    static class Switch {
        @JsonIgnore
        boolean on;

        @JsonProperty("state")
        public void parseState(String text) {
            on = text.equals("On");
        }
    }

    static class Flat {
        @JsonUnwrapped
        @Nullable
        TaskStatus inner;
    }

    record Parts(List<Settings> list, Map<String, Switch> map, Flat flat, ObjectNode tree, Map<String, Object> free) {}

    record TaskSpec(@Nullable Settings settings) {}

    record TaskStatus(int runs) {}

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void onlyValuesThatJacksonWouldReadCountAsLost() {
        assertThat(UnreadValues.findInSpec(Parts.class, Json.parse("""
                {'spec': {'unknown': 1, 'list': [{'level': 1}, {'verbosity': 2, 'extra': 3}], 'free': {'a': {'b': [1]}},
                 'map': {'a': {'state': 'On', 'on': true, 'unknown': 1}}, 'flat': {'runs': 1}, 'tree': {'a': 1}}}""")))
                .containsExactly("spec.list[1].extra", "spec.map.a.state", "spec.flat.runs", "spec.tree.a");
    }

    @Test
    void aSpecThatWouldLoseValuesIsNotReconciledUntilItIsEdited() {
        start();
        patch("tasks/a", "{'spec': {'settings': {'retention': 7}}}");
        assertThat(observations).isEmpty();
        assertThat(cluster.get(ROOT + "tasks/a").toString())
                .contains("Undecodable", "spec.settings.retention", "operator-lib-fabric8");

        patch("tasks/a", "{'spec': {'settings': {'retention': null}}}");
        assertThat(SimCluster.holds(cluster.get(ROOT + "tasks/a").orElseThrow(), "Reconciled"))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tasks/a", "pools/a"})
    void anUnreadableStatusIsUnknown(String object) {
        start();
        patch(object + "/status", "{'status': {'runs': 'many'}}");
        assertThat(observations.get(0).unknown())
                .singleElement()
                .asString()
                .contains("default/a cannot be read: status.runs");
        assertThat(cluster.get(ROOT + object).toString()).contains("many");

        patch(object + "/status", "{'status': {'runs': 2}}");
        assertThat(observations.get(0).unknown()).isEmpty();
    }

    @LargeOnly
    @Test
    void aStatusWithOnlyTheLibrarysFieldsIsAbsent() {
        start();
        patch("tasks/a/status", "{'status': {'runs': null}}");
        assertThat(observations.get(0).status()).isEmpty();
        assertThat(observations.get(0).unknown()).isEmpty();
    }

    private Plan<TaskStatus> reconcile(Observed<TaskSpec, TaskStatus> seen) {
        observations.add(seen);
        // region unknown-status
        if (!seen.unknown().isEmpty()) {
            String why = String.join("; ", seen.unknown());
            return Plan.<TaskStatus>withoutStatus().warningEvent("StateUnknown", why);
        }
        // endregion
        return Plan.of(seen.status().orElse(new TaskStatus(0)));
    }

    private void start() {
        for (var kind : List.of(TASK, POOL)) {
            cluster.serve(kind);
            cluster.create(kind, "a", new TaskSpec(null));
        }
        var operator = Operator.named("tasks")
                .controller(Controller.of(TASK)
                        .referencesLocal(POOL, _ -> Set.of("a"))
                        .reconcile(this::reconcile));
        cluster.operator(ports -> operator.start(ports.environment()));
        sim.pass(Duration.ofSeconds(10));
    }

    private void patch(String object, String patch) {
        observations.clear();
        cluster.patch(ROOT + object, patch.replace('\'', '"'));
        sim.pass(Duration.ofSeconds(10));
    }
}
