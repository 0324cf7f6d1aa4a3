package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Program;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What the example operators for a {@code Shop} share. A shop has a ConfigMap with its theme, and an optional cache. */
final class Shops {
    record Spec(String theme, boolean cache) {}

    /** @param themes and {@code number} mean what each example needs */
    record Status(List<String> themes, long number) {
        static final Status NONE = new Status(List.of(), 0);
    }

    static final Kind<Spec, Status> KIND = Kind.of("zoo.operatorlib.io", "v1", "Shop", Spec.class, Status.class);
    static final String BOOKS = "/apis/zoo.operatorlib.io/v1/namespaces/default/shops/books";

    private Shops() {}

    static Controller<Spec, Status> controller() {
        return Controller.of(KIND).owns(V1ConfigMap.class);
    }

    static Program program(Function<SimPorts, Controller<Spec, Status>> controller) {
        return ports -> Operator.named("shops")
                .crd(Crd.hub(KIND))
                .controller(controller.apply(ports))
                .start(ports.environment());
    }

    static ChaosScenario<SimCluster> scenario(String name, Reconciler<Spec, Status> reconciler) {
        return edited(ChaosScenario.of(name, program(_ -> controller().reconcile(reconciler))));
    }

    static ChaosScenario<SimCluster> sound(String name) {
        return scenario(name, seen -> withPage(seen, Status.NONE));
    }

    /** Adds one shop and two edits. The expectation is about the page only: the other checks must find the rest. */
    static ChaosScenario<SimCluster> edited(ChaosScenario<SimCluster> scenario) {
        return scenario.given("""
                        {"apiVersion": "zoo.operatorlib.io/v1", "kind": "Shop", "metadata": {"name": "books",
                         "namespace": "default"}, "spec": {"theme": "plain", "cache": true}}""")
                .patch("dark without cache", BOOKS, "{\"spec\": {\"theme\": \"dark\", \"cache\": false}}")
                .patch("light", BOOKS, "{\"spec\": {\"theme\": \"light\"}}")
                .eventually("the page has the theme", Shops::hasTheme);
    }

    static boolean hasTheme(SimCluster cluster) {
        return cluster.get("/api/v1/namespaces/default/configmaps/books-page")
                .map(page -> Json.text(page, "data", "theme"))
                .equals(cluster.get(BOOKS).map(shop -> Json.text(shop, "spec", "theme")));
    }

    static Plan<Status> withPage(Observed<Spec, Status> seen, Status status) {
        return Plan.of(status).apply(themed(seen, "page"));
    }

    static V1ConfigMap themed(Observed<Spec, Status> seen, String suffix) {
        return new V1ConfigMap()
                .metadata(seen.childMeta(suffix))
                .data(Map.of("theme", seen.spec().theme()));
    }

    static Optional<V1ConfigMap> child(Observed<Spec, Status> seen, String suffix) {
        return seen.owned(V1ConfigMap.class, seen.meta().name() + "-" + suffix);
    }

    /** The first ten lines of the failure that a check must have. */
    static String failureOf(Runnable check) {
        Throwable failure = catchThrowable(check::run);
        assertThat(failure).isInstanceOf(AssertionError.class);
        String start = String.join(
                "\n", String.valueOf(failure.getMessage()).lines().limit(10).toList());
        assertThat(start).contains("replay: mvn test ");
        return start;
    }
}
