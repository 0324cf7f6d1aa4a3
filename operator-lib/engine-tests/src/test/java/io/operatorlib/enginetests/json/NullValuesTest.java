package io.operatorlib.enginetests.json;

import static java.util.Collections.singletonMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.UntypedKind;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A null in a child arrives, or fails its step, whatever the Java type of the child is. */
class NullValuesTest {
    record Spec(Map<String, Object> values) {}

    record Status(Map<String, Object> values) {}

    /** The CRD of the child. */
    record Release(
            Map<String, Object> values,
            Map<String, String> labels,
            Map<String, Integer> ports,
            @Nullable String note) {}

    /** An author's class for it, which knows fewer types. */
    record Loose(Map<String, Object> values, Map<String, Object> labels, Map<String, Object> ports) {}

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    private static final Kind<Release, Void> RELEASE =
            Kind.of("example.com", "v1", "Release", Release.class, Void.class);
    private static final Kind<Loose, Void> LOOSE = Kind.of("example.com", "v1", "Release", Loose.class, Void.class);
    private static final UntypedKind UNTYPED = UntypedKind.of("example.com/v1", "Release", "releases");
    private static final String OURS = "/apis/example.com/v1/namespaces/default/";
    private static final String VALUES = "{probe: null, limits: {memory: '1Gi', cpu: null}}";
    private static final Duration SOON = Duration.ofSeconds(20);

    private final Sim sim = Sim.seeded(1);

    @AfterEach
    void endSimulation() {
        sim.close();
    }

    private SimCluster run(boolean creates, Function<Observed<Spec, Status>, KubernetesObject> child) {
        var controller = Controller.of(APP).owns(UNTYPED).reconcile(seen -> {
            var plan = Plan.of(new Status(seen.spec().values()));
            if (creates) {
                return seen.owned(UNTYPED).isEmpty() ? plan.create(child.apply(seen)) : plan;
            }
            return plan.apply(child.apply(seen));
        });
        var cluster = SimCluster.running(
                sim,
                _ -> Operator.named("apps")
                        .crd(Crd.hub(APP))
                        .crd(Crd.hub(RELEASE))
                        .controller(controller));
        sim.pass(SOON);
        cluster.create(Json.parse(
                "{apiVersion: 'example.com/v1', kind: App, metadata: {name: a}, spec: {values: " + VALUES + "}}"));
        sim.pass(SOON);
        return cluster;
    }

    private static KubernetesObject createChild(
            Observed<?, ?> seen, boolean typed, String field, Map<String, Object> map) {
        Function<String, Map<String, Object>> only = name -> name.equals(field) ? map : Map.of();
        return typed
                ? LOOSE.object(
                        seen.childMeta("chart"),
                        new Loose(only.apply("values"), only.apply("labels"), only.apply("ports")))
                : UNTYPED.object(seen.childMeta("chart"), Map.of("spec", Map.of(field, map)));
    }

    private static String readOutcome(SimCluster cluster) {
        return Json.list(cluster.get(OURS + "apps/a").orElseThrow(), "status", "conditions")
                .toString();
    }

    @ParameterizedTest
    @CsvSource({"false, true", "false, false", "true, true"})
    void aUsersNullArrivesInTheChildAndTheStatus(boolean creates, boolean typed) {
        SimCluster cluster = run(
                creates, seen -> createChild(seen, typed, "values", seen.spec().values()));

        JsonObject child = cluster.get(OURS + "releases/a-chart").orElseThrow();
        JsonObject app = cluster.get(OURS + "apps/a").orElseThrow();
        assertThat(List.of(Json.object(child, "spec", "values"), Json.object(app, "status", "values")))
                .containsOnly(Json.parse(VALUES));
        sim.quiet(SOON);
    }

    @ParameterizedTest
    @CsvSource({"false, true, labels", "false, false, labels", "true, true, labels", "true, false, ports"})
    void aNullThatTheCrdWouldDropFromATypedMapFailsTheStep(boolean creates, boolean typed, String field) {
        SimCluster cluster = run(creates, seen -> createChild(seen, typed, field, singletonMap("team", null)));

        assertThat(cluster.list(OURS + "releases")).isEmpty();
        assertThat(readOutcome(cluster)).contains("spec." + field + ".team: ", "null");
    }

    @Test
    void aNullFieldOfACreatedChildMeansThatItIsAbsent() {
        SimCluster cluster = run(
                /* creates= */ true,
                seen -> UNTYPED.object(seen.childMeta("chart"), Map.of("spec", singletonMap("note", null))));

        assertThat(readOutcome(cluster)).doesNotContain("False");
        assertThat(cluster.list(OURS + "releases")).hasSize(1);
        sim.quiet(SOON);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            apiVersion: 'example.com/v1', kind: Release, metadata: {name: b, labels: {team: null}}      | metadata.labels.team
            apiVersion: v1, kind: Service, metadata: {name: b}, spec: {selector: {team: null}}          | spec.selector.team
            """)
    void aNullLabelInTheTreeOfAnUntypedChildFailsTheStep(String fields, String path) {
        SimCluster cluster =
                run(/* creates= */ false, _ -> new DynamicKubernetesObject(Json.parse("{" + fields + "}")));

        assertThat(readOutcome(cluster)).contains(path + ": a null in a map");
    }
}
