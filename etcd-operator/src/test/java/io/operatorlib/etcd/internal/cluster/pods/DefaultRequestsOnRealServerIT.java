package io.operatorlib.etcd.internal.cluster.pods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1LimitRange;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1ResourceQuota;
import io.operatorlib.ResourceKey;
import io.operatorlib.etcd.FailedSteps;
import io.operatorlib.etcd.internal.cluster.ApiRefusals;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Programs;
import testsupport.Slow;

/** The pods of a new cluster before the admission plugins LimitRanger and ResourceQuota of a real kube-apiserver. */
@Slow
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DefaultRequestsOnRealServerIT {
    private static final String SHORTEST = "{'size':1,'version':'3.6.18'}";

    private KubeApiServerProcess server;
    private KubeClient client;
    private int namespaces;

    @BeforeAll
    void start() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        client = new KubeClient(server.api());
    }

    @AfterAll
    void stop() throws Exception {
        server.close();
    }

    private String createNamespace() {
        String name = "team-" + ++namespaces;
        client.create(
                BuiltInKinds.of(V1Namespace.class),
                "",
                Json.parse("{apiVersion: v1, kind: Namespace, metadata: {name: " + name + "}}"),
                "test");
        return name;
    }

    /** Returns the requests of etcd in the stored pod. */
    private String create(String namespace, V1Pod pod) {
        pod.apiVersion("v1").kind("Pod").getMetadata().namespace(namespace);
        var stored = client.create(BuiltInKinds.of(V1Pod.class), namespace, Codec.SHARED.encodeObject(pod), "test");
        return DefaultRequestsTest.describeRequests(Codec.SHARED
                .decode(V1Pod.class, stored)
                .getSpec()
                .getContainers()
                .getFirst());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            default: {cpu: 50m, memory: 128Mi}                    | {cpu=50m, memory=128Mi}
            defaultRequest: {cpu: 500m}                           | {cpu=100m, memory=256Mi}
            min: {cpu: 200m, memory: 512Mi}                       | {cpu=200m, memory=512Mi}
            max: {memory: 200Mi}                                  | {cpu=100m, memory=200Mi}
            default: {cpu: '1'}, maxLimitRequestRatio: {cpu: '2'} | {cpu=1, memory=256Mi}
            """)
    void aLimitRangeAdmitsTheMembersOnceTheRefusedDefaultsAreLeftOut(String item, String requests) {
        String namespace = createNamespace();
        client.create(
                BuiltInKinds.of(V1LimitRange.class),
                namespace,
                Json.parse(
                        "{apiVersion: v1, kind: LimitRange, metadata: {name: range}, spec: {limits: [{type: Container, "
                                + item + "}]}}"),
                "test");
        var cluster = new ClusterFixture(SHORTEST).formed();

        assertThat(createGivingWay(namespace, cluster)).isEqualTo(requests);
    }

    private String createGivingWay(String namespace, ClusterFixture cluster) {
        var pod = cluster.pod().seed("db-a");
        try {
            return create(namespace, pod);
        } catch (ApiException e) {
            var refusal = FailedSteps.of(plan -> plan.create(pod), "Forbidden", e.getMessage());
            var allowed = BootstrapRecord.listDefaultRequests(cluster.seen());
            var remaining = allowed.stream()
                    .filter(resource -> !ApiRefusals.isByLimitRange(refusal, resource))
                    .toList();
            assertThat(remaining).as(e.getMessage()).isNotEqualTo(allowed);
            cluster.maps
                    .getFirst()
                    .getMetadata()
                    .putAnnotationsItem(BootstrapRecord.DEFAULT_REQUESTS, String.join(",", remaining));
            return createGivingWay(namespace, cluster);
        }
    }

    @Test
    void aQuotaOnRequestsAdmitsTheMembersAndThePodOfARestore() {
        String namespace = createNamespace();
        var quotas = BuiltInKinds.of(V1ResourceQuota.class);
        String hard = "hard: {requests.cpu: '1', requests.memory: 1Gi}";
        var quota = client.create(
                quotas,
                namespace,
                Json.parse("{apiVersion: v1, kind: ResourceQuota, metadata: {name: quota}, spec: {" + hard + "}}"),
                "test");
        // no controller manager runs
        quota.add("status", Json.parse("{" + hard + ", used: {requests.cpu: '0', requests.memory: '0'}}"));
        client.mergePatch(quotas, new ResourceKey(namespace, "quota"), "status", quota, "test");
        var cluster = new ClusterFixture(
                SHORTEST.replace("}", ",'restoreFrom':{'volume':{'claimName':'backups'},'snapshot':'a.db'}}"));
        var source = new SeedRestore("operator", cluster.seen().spec().restoreFrom(), ClusterFixture.NOW);
        var record = BootstrapRecord.of(
                cluster.seen(), ClusterFixture.SEEDS, "token", cluster.record().template(), Optional.of(source.json()));
        var withoutRequests = cluster.pod().seed("db-c");
        withoutRequests.getSpec().getContainers().getFirst().resources(null);

        assertThatThrownBy(() -> create(namespace, withoutRequests)).hasMessageContaining("must specify");
        assertThat(create(namespace, cluster.pod().seed("db-a"))).isEqualTo("{cpu=100m, memory=256Mi}");
        assertThat(create(namespace, new MemberPod(cluster.seen(), record, ClusterFixture.INITIAL_DATA).seed("db-b")))
                .isEqualTo("{cpu=100m, memory=256Mi}");
    }
}
