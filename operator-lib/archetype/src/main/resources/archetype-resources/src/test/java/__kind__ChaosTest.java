package ${package};

import static ${package}.${kind}Operator.KIND;

import ${package}.${kind}Operator.${kind}Spec;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class ${kind}ChaosTest {
    /**
     * Each check derives its runs from the scenario, and tries each field that example.yaml sets. The longest checks take a sample;
     * for all their runs: mvn test -Doperatorlib.sim.every=1
     */
    @TestFactory
    Stream<DynamicTest> thePageHasTheTitleInTheEnd() {
        var scenario = ChaosScenario.ofOperator("${artifactId}", ${kind}Operator::operator)
                // runs Deployments, StatefulSets and Jobs; if you delete or wait for claims, add SimulatedStorage
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(Path.of("example.yaml"))
                .edit("change the title", KIND, "hello", spec -> new ${kind}Spec("Good morning", spec.page()))
                .edit("change it back", KIND, "hello", spec -> new ${kind}Spec("Hello", spec.page()))
                .eventually("the resource is ready", cluster -> cluster.isReady(KIND, "hello"))
                .eventually("the page has the title", ${kind}ChaosTest::hasTheTitle);
        return Checks.tests(scenario); // a test for each check: crashes, outages, deletions, neighbours and more
    }

    private static boolean hasTheTitle(SimCluster cluster) {
        var title = cluster.get(KIND, "hello").map(hello -> hello.spec().title());
        var page = cluster.get(V1ConfigMap.class, "hello-page").map(map -> map.getData().get("index.html"));
        return title.isPresent() && page.isPresent() && page.get().contains("<h1>" + title.get() + "</h1>");
    }
}
