package io.operatorlib.etcd.internal.cluster.steps;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.ResourceKey;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import testsupport.Programs;

/** The Service for clients, as the reconciler applies it, on a real kube-apiserver. */
@Timeout(600)
final class ClientServiceOnRealServerIT {
    private static final KindRef SERVICES = BuiltInKinds.of(V1Service.class);
    private static final ResourceKey KEY = new ResourceKey("default", "db-client");

    private static V1Service applied(KubeClient client, String settings) {
        var cluster = new ClusterFixture("{'size':3,'version':'3.6.18','clientService':" + settings + "}");
        var service = cluster.formed().known().plan().applied(V1Service.class).stream()
                .filter(each -> KEY.name().equals(each.getMetadata().getName()))
                .findFirst()
                .orElseThrow();
        service.apiVersion("v1").kind("Service").getMetadata().namespace(KEY.namespace());
        JsonObject json = Codec.SHARED.encodeObject(service);
        return JSON.getGson().fromJson(client.apply(SERVICES, KEY, json, "etcd-operator", true), V1Service.class);
    }

    private static int nodePort(V1Service service) {
        return Objects.requireNonNullElse(service.getSpec().getPorts().get(0).getNodePort(), 0);
    }

    @Test
    void itChangesBetweenAllTypesAndKeepsItsAddressAndWhatOthersHaveSet() throws Exception {
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            var client = new KubeClient(server.api());
            String address = applied(client, "null").getSpec().getClusterIP();
            var settings = List.of(
                    "null",
                    "{'type':'ClusterIP','labels':{'team':'a'}}",
                    "{'type':'NodePort'}",
                    "{'type':'NodePort','nodePort':30079}",
                    "{'type':'LoadBalancer','annotations':{'a':'b'},'loadBalancerSourceRanges':['10.0.0.0/8']}");
            for (String from : settings) {
                for (String to : settings) {
                    applied(client, from);
                    var service = applied(client, to);

                    assertThat(to.equals("null") ? "ClusterIP" : to)
                            .contains(service.getSpec().getType());
                    assertThat(service.getSpec().getClusterIP()).isEqualTo(address);
                    assertThat(nodePort(service) > 0).isEqualTo(to.matches(".*(NodePort|LoadBalancer).*"));
                    assertThat(service.getMetadata().getLabels().containsKey("team"))
                            .isEqualTo(to.contains("team"));
                    assertThat(applied(client, to)).as("applied again").isEqualTo(service);
                }
            }
            assertThat(nodePort(applied(client, settings.get(3)))).isEqualTo(30079);

            int port = nodePort(applied(client, "{'type':'LoadBalancer'}"));
            String others = "{'metadata':{'annotations':{'cloud':'id'}},'spec':{'externalTrafficPolicy':'Local'}}";
            client.mergePatch(SERVICES, KEY, JsonParser.parseString(others).getAsJsonObject(), "cloud");
            var edited = applied(client, settings.get(4));
            assertThat(nodePort(edited)).isEqualTo(port);
            assertThat(edited.getMetadata().getAnnotations()).containsOnlyKeys("a", "cloud");
            assertThat(edited.getSpec().getHealthCheckNodePort()).isPositive();
            assertThat(applied(client, "null").getSpec().getType()).isEqualTo("ClusterIP");
        }
    }
}
