package io.operatorlib.enginetests.declarations;

import static io.operatorlib.enginetests.declarations.ControllerCases.SHOP;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import io.operatorlib.Controller;
import io.operatorlib.Defaults;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.declarations.ControllerCases.Spec;
import io.operatorlib.enginetests.declarations.ControllerCases.Status;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares what each method of {@link Controller} causes with a record: the rules of the role, the watches, the requests, and the calls
 * of the controller's functions, from the creation of one resource to its deletion. The record begins with a controller that has only a
 * reconciler. For each other controller, it has the lines that differ.
 */
class ControllerMethodsTest {
    private static final Path RECORD = Path.of("src/test/resources/controller-methods.txt");
    private static final Path ACTUAL = Path.of("target/controller-methods.txt");
    private static final Set<String> CASES = ControllerCases.create(any -> {}).keySet();

    @Test
    void eachMethodHasItsRecordedRolesWatchesAndRequests() throws IOException {
        List<String> bare = run(ControllerCases.BARE, UnaryOperator.identity());
        var lines = new ArrayList<>(bare);
        for (String name : CASES) {
            List<String> own = run(name, UnaryOperator.identity());
            lines.addAll(List.of("", "# " + name));
            bare.stream().filter(line -> !own.contains(line)).forEach(line -> lines.add("- " + line));
            own.stream().filter(line -> !bare.contains(line)).forEach(line -> lines.add("+ " + line));
        }
        Files.write(ACTUAL, lines);

        assertThat(ACTUAL)
                .as("if the change is intended, copy %s to %s", ACTUAL, RECORD)
                .hasSameTextualContentAs(RECORD);
    }

    @Test
    void eachMethodHasACase() {
        List<String> signatures = Stream.of(Controller.class.getMethods())
                .filter(method ->
                        method.getReturnType() == Controller.class && !Modifier.isStatic(method.getModifiers()))
                .map(method -> Stream.of(method.getParameterTypes())
                        .map(Class::getSimpleName)
                        .collect(joining(", ", method.getName() + "(", ")")))
                .toList();

        assertThat(signatures).isNotEmpty().isSubsetOf(CASES);
    }

    @ParameterizedTest
    @ValueSource(strings = {ControllerCases.COMBINED, "pollsPods(Class, Duration, Duration, PodStateSource)"})
    void aCopyByThePublicConstructorKeepsAllDeclarations(String name) {
        assertThat(run(name, ControllerMethodsTest::copy)).isEqualTo(run(name, UnaryOperator.identity()));
    }

    private static Controller<Spec, Status> copy(Controller<Spec, Status> of) {
        return new Controller<>(
                of.kind(),
                of.owned(),
                of.watched(),
                of.observations(),
                of.performers(),
                of.finalizers(),
                of.gauges(),
                of.workers(),
                of.deadline(),
                of.reconciler());
    }

    private static List<String> run(String name, UnaryOperator<Controller<Spec, Status>> change) {
        Multiset<String> happened = TreeMultiset.create();
        Operator operator = Operator.named("shops")
                .defaults(name.equals(ControllerCases.FORMER_FINALIZER) ? Defaults.V0_2 : Defaults.V0_6)
                .crd(Crd.hub(SHOP))
                .controller(change.apply(ControllerCases.create(happened::add).get(name)));
        var lines = new ArrayList<String>();
        for (var object : KubeYaml.read(operator.rbacManifests())) {
            if (object.get("rules") instanceof List<?> rules) {
                rules.forEach(rule -> lines.add(object.get("kind") + " " + rule));
            }
        }
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            String source = "{\"metadata\": {\"name\": \"source\", \"labels\": {\"app\": \"shop\"}}}";
            cluster.create("/api/v1/namespaces/default/secrets", source);
            cluster.create("/api/v1/namespaces/default/configmaps", source);
            cluster.create("/api/v1/namespaces/default/configmaps", "{\"metadata\": {\"name\": \"other\"}}");
            cluster.operator(ports -> operator.start(
                    OperatorEnvironment.of(new RecordingApi(ports.kubeApi(), happened), ports.scheduler())));
            sim.pass(Duration.ofSeconds(5));
            cluster.create(SHOP, "a", new Spec("source"));
            sim.pass(Duration.ofSeconds(20));
            cluster.delete(SHOP, "a");
            sim.pass(Duration.ofSeconds(10));
            assertThat(cluster.get(SHOP, "a")).as(name).isEmpty();
            happened.forEachEntry((what, times) -> lines.add(times + " x " + what));
        }
        return lines;
    }

    private record RecordingApi(KubeApi api, Multiset<String> requests) implements KubeApi {
        @Override
        public ApiResponse send(ApiRequest request) {
            add(request.method().name(), request);
            return api.send(request);
        }

        @Override
        public ApiWatch watch(ApiRequest request) {
            add("WATCH", request);
            return api.watch(request);
        }

        private void add(String verb, ApiRequest request) {
            var query = new TreeMap<>(request.query());
            query.keySet().retainAll(Set.of("labelSelector", "fieldSelector", "fieldManager"));
            requests.add(verb + " " + request.path() + (query.isEmpty() ? "" : " " + query));
        }
    }
}
