package io.operatorlib.etcd.internal.cluster.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.etcd.FailedSteps;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultRequestsTest {
    private static final String SHORTEST = "{'size':3,'version':'3.6.18'}";

    /** The requests of a container, such as {@code {cpu=100m}}. */
    static String describeRequests(V1Container container) {
        var requests = new TreeMap<String, String>();
        Optional.ofNullable(container.getResources())
                .map(resources -> resources.getRequests())
                .orElse(Map.of())
                .forEach((name, quantity) -> requests.put(name, quantity.toSuffixedString()));
        return requests.toString();
    }

    /** The pods of a bootstrap, of a new member and of a restart. */
    private static List<V1Pod> renderPods(ClusterFixture cluster) {
        var render = cluster.pod();
        return List.of(render.seed("db-a"), render.candidate("db-d", List.of()), render.restored("db-a"));
    }

    private static List<String> listRequests(ClusterFixture cluster) {
        return renderPods(cluster).stream()
                .map(pod -> describeRequests(pod.getSpec().getContainers().getFirst()))
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'resources':{}                                                         | {cpu=100m, memory=256Mi}
            'resources':{'requests':{'cpu':'2'}}                                   | {cpu=2, memory=256Mi}
            'resources':{'requests':{'cpu':'0','memory':'0'}}                      | {cpu=0, memory=0}
            'resources':{'limits':{'memory':'64Mi'}}                               | {cpu=100m}
            'resources':{'limits':{'cpu':'50m','memory':'1Gi'}}                    | {}
            'pod':{'template':{'spec':{'resources':{'limits':{'memory':'64Mi'}}}}} | {cpu=100m}
            """)
    void aNewClusterRequestsWhatItsUserHasNotChosen(String fields, String requests) {
        var cluster = new ClusterFixture(SHORTEST.replace("}", "," + fields + "}"));
        assertThat(listRequests(cluster)).as("with its record").containsExactly(requests);
        assertThat(listRequests(cluster.formed())).as("later").containsExactly(requests);
    }

    @Test
    void aClusterOfAnEarlierReleaseGetsNoRequestsAndHasTheSameTemplate() {
        var cluster = new ClusterFixture(SHORTEST).formed().known();
        String template =
                renderPods(cluster).getFirst().getMetadata().getAnnotations().get(Annotations.TEMPLATE);
        assertThat(template)
                .as("by which an earlier release finds outdated members")
                .doesNotContain("resources");

        cluster.maps.getFirst().getMetadata().getAnnotations().remove("etcd.database.coreos.com/default-requests");

        assertThat(listRequests(cluster)).containsExactly("{}");
        assertThat(renderPods(cluster).getFirst().getMetadata().getAnnotations())
                .containsEntry(Annotations.TEMPLATE, template);
    }

    /** The refusals are those that {@link DefaultRequestsOnRealServerIT} gets. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "cpu":"100m"     | minimum cpu usage per Container is 200m, but request is 100m | {"memory":"256Mi"}
            "memory":"256Mi" | must be less than or equal to memory limit of 128Mi          | {"cpu":"100m"}
            """)
    void aDefaultThatALimitRangeRefusesIsLeftOut(String request, String refusal, String remaining) {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole());
            refuse(sim, request, refusal);

            cluster.create(1);

            cluster.converges(1);
            cluster.isStable();
            assertThat(cluster.kubernetes().list(TestCluster.PODS))
                    .singleElement()
                    .asString()
                    .contains("\"requests\":" + remaining);
        }
    }

    private static void refuse(Sim sim, String text, String refusal) {
        sim.begin(new ApiFault.Refuse(
                request -> request.path().endsWith("/pods")
                        && String.valueOf(request.body()).contains(text),
                403,
                "Forbidden",
                refusal,
                Duration.ZERO));
    }

    /** A quota may demand the requests, and a user may correct a mistyped one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'resources':{}                       | exceeded quota: team, requested: requests.cpu=100m
            'resources':{'requests':{'cpu':'9'}} | must be less than or equal to cpu limit of 1
            """)
    void theDefaultsStayAfterOtherRefusals(String fields, String refusal) {
        var cluster = new ClusterFixture(SHORTEST.replace("}", "," + fields + "}")).formed();
        cluster.lastOutcome = FailedSteps.of(plan -> plan.create(cluster.pod().seed("db-a")), "Forbidden", refusal);

        assertThat(DefaultRequests.giveWay(cluster.seen())).isEmpty();
    }
}
