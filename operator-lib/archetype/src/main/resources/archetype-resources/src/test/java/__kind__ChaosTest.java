package ${package};

import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.ChaosTest;

class ${kind}ChaosTest {
    private static final String HELLO = "/apis/" + ${kind}Operator.KIND.apiVersion() + "/namespaces/default/"
            + ${kind}Operator.KIND.plural() + "/hello";
    private static final String PAGE = "/api/v1/namespaces/default/configmaps/hello-page";

    /** Crashes, lost replies, refused requests and missed events, while a user edits the title. */
    @ChaosTest
    void thePageHasTheTitleInTheEnd(Chaos chaos) {
        var scenario = ChaosScenario.of(
                        "${artifactId}",
                        ports -> ${kind}Operator.operator().start(ports.environment()))
                .given(
                        """
                        {"apiVersion": "${apiGroup}/v1", "kind": "${kind}",
                         "metadata": {"name": "hello", "namespace": "default"},
                         "spec": {"title": "Hello", "page": "It works."}}""")
                .patch("change the title", HELLO, "{\"spec\": {\"title\": \"Good morning\"}}")
                .patch("change it back", HELLO, "{\"spec\": {\"title\": \"Hello\"}}")
                .eventually("the page has the title", ${kind}ChaosTest::hasTheTitle);
        chaos.crashPoints(scenario).orThrow();
        chaos.play(scenario);
    }

    private static boolean hasTheTitle(SimCluster cluster) {
        var title = cluster.get(HELLO)
                .map(hello -> hello.getAsJsonObject("spec").get("title").getAsString());
        var page = cluster.get(PAGE)
                .map(map -> map.getAsJsonObject("data").get("index.html").getAsString());
        return title.isPresent() && page.isPresent() && page.get().contains("<h1>" + title.get() + "</h1>");
    }
}
