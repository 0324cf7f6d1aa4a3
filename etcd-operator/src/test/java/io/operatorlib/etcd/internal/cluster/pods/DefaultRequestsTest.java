package io.operatorlib.etcd.internal.cluster.pods;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1LimitRange;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.Sim;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            type: Container, default: {memory: 64Mi}                  | {cpu=100m}
            type: Container, defaultRequest: {cpu: 1}                 | {memory=256Mi}
            type: Container, min: {cpu: 1, memory: 1Gi}               | {}
            type: Pod, max: {memory: 64Mi}                            | {cpu=100m}
            type: Container, maxLimitRequestRatio: {cpu: 2}           | {memory=256Mi}
            type: PersistentVolumeClaim, max: {storage: 1Ti}          | {cpu=100m, memory=256Mi}
            """)
    void whatALimitRangeNamesIsLeftToIt(String item, String requests) {
        var cluster = new ClusterFixture(SHORTEST);
        cluster.limitRanges.add(LimitRangeView.of(
                new Gson().fromJson("{metadata: {}, spec: {limits: [{" + item + "}]}}", V1LimitRange.class)));

        assertThat(listRequests(cluster)).containsExactly(requests);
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

    @Test
    void aLimitRangeReachesOnlyTheNewPodsOfItsNamespace() {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole());
            String range = JsonParser.parseString("""
                    {apiVersion: v1, kind: LimitRange, metadata: {name: large},
                     spec: {limits: [{type: Container, min: {cpu: '1'}}]}}""").toString();
            cluster.kubernetes().create("/api/v1/namespaces/kube-system/limitranges", range);
            cluster.create(1);
            cluster.converges(1);

            cluster.kubernetes().create("/api/v1/namespaces/default/limitranges", range);
            cluster.isStable();
            cluster.resize(2);
            cluster.converges(2);

            assertThat(cluster.kubernetes().list(TestCluster.PODS))
                    .map(pod -> pod.toString().contains("\"cpu\":\"100m\""))
                    .containsExactlyInAnyOrder(true, false);
        }
    }
}
