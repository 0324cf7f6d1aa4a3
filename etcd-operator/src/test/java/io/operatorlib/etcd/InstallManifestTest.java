package io.operatorlib.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.etcd.internal.operator.EtcdInstallation;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.CrdRevisions;
import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import testsupport.Checkout;

/** The install manifest against the code. */
final class InstallManifestTest {
    private static final Path INSTALL = Path.of("deploy/install.yaml");
    private static final Path OPERATOR = Path.of("deploy/base/operator.yaml");
    private static final Path PAGE = Checkout.file("docs/project/compatibility-and-versioning.md");
    private static final Path CHART = Path.of("deploy/chart");
    private static final String UPDATE = "mvn test -Dtest=InstallManifestTest -Dmanifest.write=true";

    private static final String INSTALL_HEAD = """
            # The etcd operator with its namespace: kubectl apply --server-side -f install.yaml
            # The operator creates its CRDs, so wait until it is ready before you create an EtcdCluster.
            """;

    private static final String OPERATOR_HEAD = """
            # The etcd operator, for the existing namespace etcd-operator: kubectl apply --server-side -f operator.yaml
            # The operator creates and updates its CRDs. Deleting this manifest keeps them, and all etcd clusters.
            """;

    /** The commands of the manual set the image with sed. */
    @Test
    void onlyOneLineLooksLikeAnImage() throws IOException {
        assertThat(Files.readString(Path.of("deploy/install.yaml"))).containsOnlyOnce("image: ");
    }

    @Test
    void aChangedSchemaHasANewRevision() {
        try (var etcd = new JetcdEtcd()) {
            CrdRevisions.verify(EtcdOperator.elected(etcd), Path.of("crd-revisions.txt"));
        }
    }

    @Test
    void theManifestsAndTheChartAreThoseThatTheLibraryGenerates(@TempDir Path chart) throws IOException {
        var files = new TreeMap<Path, String>();
        try (var etcd = new JetcdEtcd()) {
            var operator = EtcdOperator.installable(
                    etcd,
                    EtcdInstallation.create(path ->
                            path.startsWith("deploy/") ? read(Path.of(path)) : EtcdOperator.readResource(path)));
            String origin = "# Generated from EtcdInstallation: " + UPDATE + "\n";
            files.put(
                    INSTALL, INSTALL_HEAD + origin + operator.installManifest().split("\n", 2)[1]);
            // without the first document, which is the Namespace
            files.put(
                    OPERATOR,
                    OPERATOR_HEAD + origin + operator.installManifest().split("---\n", 2)[1]);
            operator.run("chart", chart.toString());
        }
        listFiles(chart).forEach(file -> files.put(CHART.resolve(file), read(chart.resolve(file))));

        for (var file : files.entrySet()) {
            // scripts that replace the image expect it without quotes
            String content = file.getValue().replaceAll("image: \"(localhost/.*)\"", "image: $1");
            if (Boolean.getBoolean("manifest.write")) {
                Files.writeString(file.getKey(), content);
            }
            assertThat(file.getKey()).as("update it: " + UPDATE).hasContent(content);
        }
        assertThat(listFiles(CHART)).isEqualTo(listFiles(chart));
    }

    @Test
    void theProgramWritesAWholeChartFromItsOwnResources(@TempDir Path chart) throws IOException {
        EtcdOperator.main(new String[] {"chart", chart.toString()});

        assertThat(chart.resolve("monitoring/etcd-alerts.yaml")).isNotEmptyFile();
        assertThat(chart.resolve("operator.yaml")).content().contains("etcd-deletion-protection");
    }

    private static List<Path> listFiles(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(folder::relativize)
                    .sorted()
                    .toList();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theManifestHasTwoReplicasAndNoBudgetThatWouldBlockDrainsBesideAUsersOwn() {
        assertThat(read(OPERATOR)).contains("replicas: 2\n").doesNotContain("kind: PodDisruptionBudget");
    }

    @Test
    void eachKindHasADefaultStatusThatReconcilersDoNotSee() {
        for (var crd : CustomResources.ALL) {
            var stored =
                    Json.objects(Json.parse(crd.json()), "spec", "versions").get(0);
            var status = Json.object(stored, "schema", "openAPIV3Schema", "properties", "status", "default");

            assertThat(status).hasToString("{\"observedGeneration\":0}");
            assertThat(Codec.SHARED
                            .resource(
                                    crd.kind(),
                                    Json.parse("{\"spec\":{\"version\":\"3.6.18\"},\"status\":" + status + "}"))
                            .status())
                    .isNull();
        }
    }

    @Test
    void aVariableStopsServingTheVersionOfTheCoreOsOperator() {
        try (var etcd = new JetcdEtcd()) {
            assertThat(EtcdOperator.elected(etcd, Map.of("SERVE_V1BETA2", "false"))
                            .crdManifests()
                            .lines())
                    .filteredOn(line -> line.endsWith("served: false"))
                    .hasSize(3);
            assertThatThrownBy(() -> EtcdOperator.elected(etcd, Map.of("SERVE_V1BETA2", "no")))
                    .hasMessageContaining("must be true or false");
        }
    }

    @Test
    void theOperatorsManifestHasNothingWhoseDeletionDeletesEtcdClusters() throws IOException {
        assertThat(KubeYaml.read(Files.readString(OPERATOR)))
                .map(object -> String.valueOf(object.get("kind")))
                .contains("Deployment")
                .doesNotContain("CustomResourceDefinition", "Namespace");
    }

    @Test
    void theNamespaceOfTheBaseHasTheLabelByWhichThePolicyFindsItAfterAnOverlay() {
        var base = YamlReader.KUBECTL
                .objects(read(OPERATOR.resolveSibling("namespace.yaml")))
                .getFirst();
        var generated = YamlReader.KUBECTL.objects(read(INSTALL)).getFirst();

        assertThat(Json.at(base, "metadata", "labels")).isNotNull().isEqualTo(Json.at(generated, "metadata", "labels"));
    }

    /** ArgoCdE2E shows the effect. */
    @Test
    void argoCdKeepsThePoliciesThatRefuseTheDeletionOfACluster() {
        assertThat(YamlReader.KUBECTL.objects(read(OPERATOR)))
                .filteredOn(object -> Json.text(object, "metadata", "annotations", "argocd.argoproj.io/sync-options")
                        .equals("Delete=false"))
                .map(object -> Json.text(object, "kind") + "/" + Json.text(object, "metadata", "name"))
                .containsExactlyInAnyOrder(
                        "ValidatingAdmissionPolicy/etcd-deletion-protection",
                        "ValidatingAdmissionPolicyBinding/etcd-deletion-protection",
                        "ValidatingAdmissionPolicy/etcd-volume-retention",
                        "ValidatingAdmissionPolicyBinding/etcd-volume-retention");
    }

    @Test
    void theChartAndThePageNameTheSameOldestKubernetes() throws IOException {
        Map<String, String> chart = new Yaml().load(Files.readString(Path.of("deploy/chart/Chart.yaml")));
        assertThat(chart.get("kubeVersion")).isEqualTo(">=1.30.0-0");
        assertThat(Files.readString(PAGE)).contains("| Kubernetes | 1.30 and later");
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
