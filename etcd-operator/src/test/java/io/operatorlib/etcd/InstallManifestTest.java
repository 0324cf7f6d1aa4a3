package io.operatorlib.etcd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Installation;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.testing.CrdRevisions;
import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import testsupport.Checkout;

/** The install manifest against the code. */
final class InstallManifestTest {
    private static final Path INSTALL = Path.of("deploy/install.yaml");
    private static final Path OPERATOR = Path.of("deploy/base/operator.yaml");
    private static final Path PAGE = Checkout.file("docs/etcd-operator/install.md");
    private static final Path CHARTS_DEFINITIONS = Path.of("deploy/chart/crds");

    private static final String HEAD = """
            # The etcd operator with its namespace and its CRDs, for a first installation: kubectl apply --server-side -f install.yaml
            # Upgrade and uninstall with base/operator.yaml: deleting the CRDs of this file deletes all etcd clusters.
            # Generated from that file and the operator's types: mvn test -Dtest=InstallManifestTest -Dmanifest.write=true
            apiVersion: v1
            kind: Namespace
            metadata:
              name: etcd-operator
            """;

    @Test
    void aChangedSchemaHasANewRevision() {
        try (var etcd = new JetcdEtcd()) {
            CrdRevisions.verify(EtcdOperator.elected(etcd), Path.of("crd-revisions.txt"));
        }
    }

    @Test
    void theDefinitionsAreThoseThatTheCodePrints() throws IOException {
        String whole = String.join(
                "---\n",
                HEAD,
                String.join("---\n", definitions()),
                Files.readString(OPERATOR).replaceFirst("(#.*\n)+", ""));
        if (Boolean.getBoolean("manifest.write")) {
            Files.writeString(INSTALL, whole);
            for (String definition : definitions()) {
                Files.writeString(chartsFile(definition), definition);
            }
        }
        assertThat(INSTALL)
                .as("update it: mvn test -Dtest=InstallManifestTest -Dmanifest.write=true")
                .hasContent(whole);
        for (String definition : definitions()) {
            assertThat(chartsFile(definition)).hasContent(definition);
        }
    }

    /** The roles keep the names that installations have, so another test compares their rules. */
    @Test
    void apartFromItsRolesTheManifestHasTheGeneratedObjects() throws IOException {
        var pod = PartialPodTemplate.of(KubeYaml.read("""
                spec:
                  tolerations:
                  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
                  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
                  containers: [{name: etcd-operator, resources: {requests: {cpu: 250m}}}]
                """).get(0));
        var shipped = KubeYaml.read(Files.readString(INSTALL).replaceAll("localhost/etcd-operator:[-\\w.]+", "any"));
        try (var etcd = new JetcdEtcd()) {
            String generated = EtcdOperator.elected(etcd)
                    .installation(Installation.defaults().podTemplate(pod))
                    .installManifest("--image=any", "--skip-crds");

            assertThat(KubeYaml.read(generated))
                    .filteredOn(object -> !String.valueOf(object.get("kind")).matches(".*Role.*|PodDisruptionBudget"))
                    .hasSize(4)
                    .isSubsetOf(shipped);
        }
        assertThatThrownBy(() -> EtcdOperator.main(new String[] {"manifest"}))
                .hasMessageContaining("deploy/install.yaml");
    }

    private static List<String> definitions() {
        try (var etcd = new JetcdEtcd()) {
            var installed =
                    EtcdOperator.elected(etcd).conversionWebhook(CustomResources.WEBHOOK.namespace("etcd-operator"));
            return List.of(installed.crdManifests().split("(?m)^---\n"));
        }
    }

    private static Path chartsFile(String definition) {
        Map<String, Map<String, String>> read = new Yaml().load(definition);
        String name = requireNonNull(requireNonNull(read.get("metadata")).get("name"));
        return CHARTS_DEFINITIONS.resolve(name.substring(0, name.indexOf('.')) + ".yaml");
    }

    @Test
    void theManifestHasTwoReplicasThatMayWriteTheirLease() throws IOException {
        assertThat(Files.readString(INSTALL))
                .contains("replicas: 2\n")
                .contains("name: POD_NAME\n")
                .contains("resourceNames: [etcd-operator]\n    verbs: [get, update, watch]\n");
    }

    @Test
    void theOperatorsManifestHasNothingWhoseDeletionDeletesEtcdClusters() throws IOException {
        assertThat(KubeYaml.read(Files.readString(OPERATOR)))
                .map(object -> String.valueOf(object.get("kind")))
                .contains("Deployment")
                .doesNotContain("CustomResourceDefinition", "Namespace");
    }

    @Test
    void theChartAndThePageNameTheSameOldestKubernetes() throws IOException {
        Map<String, String> chart = new Yaml().load(Files.readString(Path.of("deploy/chart/Chart.yaml")));
        assertThat(chart.get("kubeVersion")).isEqualTo(">=1.30.0-0");
        assertThat(Files.readString(PAGE)).contains("Kubernetes 1.30 or later");
    }

    @Test
    void theRolesGrantEverythingNeededAndNothingMore() throws IOException {
        var always = new TreeSet<String>();
        var atMost = new TreeSet<String>();
        for (Object role : new Yaml().loadAll(roles())) {
            boolean plans = String.valueOf(((Map<?, ?>) role).get("metadata")).contains("-plans");
            (plans ? atMost : always).addAll(rules((Map<?, ?>) role));
        }
        atMost.addAll(always);
        var shipped = new TreeSet<String>();
        for (Object document : new Yaml().loadAll(Files.readString(INSTALL))) {
            if (document instanceof Map<?, ?> role
                    && String.valueOf(role.get("kind")).endsWith("Role")) {
                shipped.addAll(rules(role));
            }
        }
        assertThat(shipped).as("print them: etcd-operator roles").containsAll(always);
        assertThat(atMost).containsAll(shipped);
    }

    private static String roles() {
        try (var etcd = new JetcdEtcd()) {
            return EtcdOperator.elected(etcd).rbacManifests();
        }
    }

    private static List<?> list(Map<?, ?> in, String key) {
        return (List<?>) Objects.requireNonNull(in.get(key));
    }

    private static Set<String> rules(Map<?, ?> role) {
        var rules = new TreeSet<String>();
        for (Object each : list(role, "rules")) {
            var rule = (Map<?, ?>) each;
            List<?> names = rule.get("resourceNames") instanceof List<?> some ? some : List.of("*");
            for (Object group : list(rule, "apiGroups")) {
                for (Object resource : list(rule, "resources")) {
                    for (Object name : names) {
                        for (Object verb : list(rule, "verbs")) {
                            rules.add(verb + " " + resource + "." + group + " " + name);
                        }
                    }
                }
            }
        }
        return rules;
    }
}
