package ${package};

import static ${package}.${kind}Operator.KIND;

import ${package}.${kind}Operator.${kind}Spec;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.ChaosTest;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.nio.file.Path;

class ${kind}ChaosTest {
    /** Each check derives its runs from the scenario. Give the scenario an edit for each field that you add to the spec. */
    @ChaosTest
    void thePageHasTheTitleInTheEnd(Chaos chaos) {
        var scenario = ChaosScenario.ofOperator("${artifactId}", ${kind}Operator::operator)
                // runs Deployments, StatefulSets and Jobs; if you delete or wait for claims, add SimulatedStorage
                .setup((sim, cluster, choice) -> SimulatedWorkloads.addTo(cluster))
                .given(Path.of("example.yaml"))
                .edit("change the title", KIND, "hello", spec -> new ${kind}Spec("Good morning", spec.page()))
                .edit("change it back", KIND, "hello", spec -> new ${kind}Spec("Hello", spec.page()))
                .eventually("the page has the title", ${kind}ChaosTest::hasTheTitle);
        chaos.freshStarts(scenario); // an edited resource ends like a new one with that spec
        chaos.userActions(scenario); // off and on, deleted children, refused edits, copies, a restart
        chaos.withSettledEdits().crashPoints(scenario).orThrow(); // a crash or a lost reply at each write
        chaos.neighbours(scenario); // a second resource, other controllers, quotas, the deletion
        chaos.withSettledEdits().missedEvents(scenario).orThrow(); // each watch event comes late, or never
        chaos.overtakingEdits(scenario); // an edit in the middle of another; needs two edits
        chaos.play(scenario); // random faults and edits
    }

    private static boolean hasTheTitle(SimCluster cluster) {
        var title = cluster.get(KIND, "hello").map(hello -> hello.spec().title());
        var page = cluster.get(V1ConfigMap.class, "hello-page").map(map -> map.getData().get("index.html"));
        return title.isPresent() && page.isPresent() && page.get().contains("<h1>" + title.get() + "</h1>");
    }
}
