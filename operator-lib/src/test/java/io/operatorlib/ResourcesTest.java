package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServicePort;
import io.kubernetes.client.openapi.models.V1ServiceSpec;
import io.operatorlib.internal.json.Codec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ResourcesTest {
    private static final V1ObjectMeta META = new V1ObjectMeta().name("db").namespace("default");

    private static V1ServiceSpec spec(V1Service service) {
        return Objects.requireNonNull(service.getSpec());
    }

    @Test
    void clientsFindReadyPodsAndMembersEachOther() {
        var ports = Map.of("client", 2379, "peer", 2380);
        var clients = spec(Resources.service(META, Map.of("app", "db"), ports));
        assertThat(clients.getPorts()).extracting(V1ServicePort::getPort).containsExactly(2379, 2380);
        assertThat(clients.getClusterIP()).isNull();
        assertThat(clients.getPublishNotReadyAddresses()).isNull();
        var names = spec(Resources.headlessService(META, Map.of("app", "db"), ports));
        assertThat(names.getClusterIP()).isEqualTo("None");
        assertThat(names.getPublishNotReadyAddresses()).isTrue();
        assertThat(names.getSelector()).isEqualTo(Map.of("app", "db"));
    }

    @Test
    void aClaimIsForOnePodAndOfTheDefaultClassWhereNoneIsNamed() {
        var spec = Objects.requireNonNull(
                Resources.persistentVolumeClaim(META, "8Gi", null).getSpec());
        assertThat(spec.getAccessModes()).containsExactly("ReadWriteOnce");
        assertThat(spec.getStorageClassName()).isNull();
        assertThat(Objects.requireNonNull(
                                Objects.requireNonNull(spec.getResources()).getRequests())
                        .get("storage"))
                .hasToString("Quantity{number=8589934592, format=BINARY_SI}");
    }

    @Test
    void aLabelIsGivenTakenAwayOrLeftAlone() {
        var labels = Map.of("role", "primary");
        var pod = new V1Pod()
                .metadata(
                        new V1ObjectMeta().name("db-1").namespace("a").uid("u").labels(labels));
        Plan<Void> plan = Plan.withoutStatus();
        assertThat(plan.label(pod, "role", "primary").hasSteps()).isFalse();
        assertThat(plan.label(pod, "other", null).hasSteps()).isFalse();
        assertThat(plan.label(pod, "role", "replica"))
                .isEqualTo(plan.patch(pod, Map.of("metadata", Map.of("labels", Map.of("role", "replica")))));
        assertThat(plan.label(pod, "role", null))
                .isEqualTo(plan.patch(
                        pod, Map.of("metadata", Map.of("labels", Collections.singletonMap("role", null)))));
    }

    @Test
    void aUsersTemplateCannotBreakTheSelectorOfAWorkload() {
        var labels = Map.of("app", "other", "team", "a");
        var template = new V1PodTemplateSpec().metadata(new V1ObjectMeta().labels(labels));
        var selector = Map.of("app", "web");

        assertThat(List.of(
                        Resources.deployment(new V1ObjectMeta(), selector, 2, template),
                        Resources.statefulSet(new V1ObjectMeta(), selector, 2, template)))
                .allSatisfy(workload -> assertThat(workload)
                        .extracting("spec.replicas", "spec.selector.matchLabels", "spec.template.metadata.labels")
                        .containsExactly(2, selector, Map.of("app", "web", "team", "a")));
        assertThat(template).extracting("metadata.labels").isEqualTo(labels);
        assertThat(Resources.deployment(new V1ObjectMeta(), selector, 1, new V1PodTemplateSpec()))
                .extracting("spec.template.metadata.labels")
                .isEqualTo(selector);
    }

    @Test
    void anIngressLeadsAllPathsOfItsHostToTheService() {
        var ingress = Resources.ingress(new V1ObjectMeta(), "example.com", "web", "http");

        assertThat(Codec.SHARED.encodeObject(ingress).get("spec")).isEqualTo(JsonParser.parseString("""
                {"rules": [{"host": "example.com", "http": {"paths": [{"path": "/", "pathType": "Prefix",
                  "backend": {"service": {"name": "web", "port": {"name": "http"}}}}]}}]}"""));
    }
}
