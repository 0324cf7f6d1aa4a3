package io.operatorlib.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;
import testsupport.LargeOnly;

/** Applies the complete examples of the guides, as they stand on their pages, to the operator in a simulated cluster. */
@LargeOnly
final class GuideExamplesTest {
    private static final String RESOURCES = "/apis/etcd.database.coreos.com/v1/namespaces/default/";
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @Test
    void theBackupWithIrsaRunsAsItsServiceAccountAndNeedsNoSecret() throws IOException {
        try (var sim = Sim.seeded(1)) {
            var kubernetes = SimulatedEtcd.in(sim).kubernetes();
            create(
                    sim,
                    kubernetes,
                    readManifest("production.md", "Create the cluster").replaceFirst(".*storageClassName.*\n", ""));
            create(sim, kubernetes, readManifest("stores.md", "A nightly backup with IRSA"));

            await(sim, kubernetes, "etcdbackups/nightly", "Ready");

            var schedule = kubernetes.list(V1CronJob.class).get(0).getSpec();
            var pod = schedule.getJobTemplate().getSpec().getTemplate().getSpec();
            var account = kubernetes.get(V1ServiceAccount.class, "default/" + pod.getServiceAccountName());
            assertThat(account.orElseThrow().getMetadata().getAnnotations()).containsKey("eks.amazonaws.com/role-arn");
            assertThat(pod.getContainers().get(0).getEnv())
                    .as("an access key would win over the web identity")
                    .extracting(V1EnvVar::getName)
                    .doesNotContain("AWS_ACCESS_KEY_ID");
        }
    }

    @Test
    void thePodWithTlsAndAUserGetsItsServiceItsFilesAndAValidPassword() throws IOException {
        String manifest = readManifest("authentication.md", "Connect with TLS and a user");
        V1Pod pod = V1Pod.fromJson(parse(manifest).get(0).toString());
        var container = pod.getSpec().getContainers().get(0);
        try (var sim = Sim.seeded(1)) {
            var etcd = SimulatedEtcd.in(sim);
            var kubernetes = etcd.kubernetes();
            create(sim, kubernetes, readManifest("authentication.md", "Declare users"));

            await(sim, kubernetes, "etcdclusters/db", "Authenticated");
            await(sim, kubernetes, "etcdclusters/db", "Encrypted");

            var endpoint =
                    URI.create(findVariable(container, "ETCDCTL_ENDPOINTS").getValue());
            assertThat(kubernetes.list(V1Service.class))
                    .map(service -> service.getMetadata().getName() + ".default.svc:"
                            + service.getSpec().getPorts().get(0).getPort())
                    .contains(endpoint.getAuthority());

            String folder = container.getVolumeMounts().get(0).getMountPath();
            var mounted = readSecret(
                    kubernetes, pod.getSpec().getVolumes().get(0).getSecret().getSecretName());
            for (String file : List.of("ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY")) {
                assertThat(mounted.getData().keySet())
                        .map(key -> folder + "/" + key)
                        .contains(findVariable(container, file).getValue());
            }

            var source =
                    findVariable(container, "ETCDCTL_PASSWORD").getValueFrom().getSecretKeyRef();
            byte[] password = readSecret(kubernetes, source.getName()).getData().get(source.getKey());
            String user = findVariable(container, "ETCDCTL_USER").getValue();
            assertThat(etcd.model().auth().accepts(user, new String(password, StandardCharsets.UTF_8)))
                    .isTrue();
        }
    }

    /** The first YAML block after a heading. */
    private static String readManifest(String page, String heading) throws IOException {
        String text = Files.readString(Checkout.file("docs/etcd-operator/" + page));
        String section = text.split("# " + heading + "\n", -1)[1];
        return section.split("```yaml\n", -1)[1].split("```", -1)[0];
    }

    private static List<JsonObject> parse(String manifest) {
        return KubeYaml.read(manifest).stream()
                .map(object -> new Gson().toJsonTree(object).getAsJsonObject())
                .toList();
    }

    private static void create(Sim sim, SimCluster kubernetes, String manifest) {
        sim.eventually(
                PATIENCE,
                "the operator's kinds are served",
                () -> Stream.of("etcdclusters", "etcdbackups")
                        .allMatch(plural -> kubernetes.get(RESOURCES + plural).isPresent()));
        for (JsonObject object : parse(manifest)) {
            var stored = kubernetes.create(object);
            assertThat(stored.get("spec")).as("the API server keeps all fields").isEqualTo(object.get("spec"));
        }
    }

    private static void await(Sim sim, SimCluster kubernetes, String resource, String condition) {
        sim.eventually(
                PATIENCE,
                resource + " is " + condition,
                () -> kubernetes
                        .get(RESOURCES + resource)
                        .filter(found -> SimCluster.holds(found, condition))
                        .isPresent());
    }

    private static V1EnvVar findVariable(V1Container container, String name) {
        return container.getEnv().stream()
                .filter(variable -> variable.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static V1Secret readSecret(SimCluster kubernetes, String name) {
        return kubernetes.get(V1Secret.class, "default/" + name).orElseThrow();
    }
}
