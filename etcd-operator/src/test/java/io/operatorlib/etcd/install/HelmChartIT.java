package io.operatorlib.etcd.install;

import static io.operatorlib.etcd.install.Manifests.objects;
import static io.operatorlib.etcd.install.Manifests.ofKind;
import static io.operatorlib.etcd.install.Manifests.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Programs;
import testsupport.Releases;
import testsupport.Slow;

/** The chart with Helm 3 and 4, and the manifest with kustomize. */
final class HelmChartIT {
    private static final Path DEPLOY = Path.of("deploy").toAbsolutePath();
    private static final Path CHART = DEPLOY.resolve("chart");

    private static final String EVERY_VALUE = """
            image: "mirror.example/etcd-operator:1"
            imagePullSecrets: [{name: mirror}]
            watchNamespaces: [shop, "123"]
            podDisruptionBudget: true
            labels: {team: "on"}
            annotations: {note: "a: \\"b\\" {{ c }}"}
            podLabels: {tier: "1"}
            podAnnotations: {sidecar.istio.io/inject: "false"}
            env: [{name: JAVA_TOOL_OPTIONS, value: -Xss512k}]
            nodeSelector: {pool: system}
            topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
            priorityClassName: system-cluster-critical
            tolerations: [{key: dedicated, operator: Exists}]
            affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
              {nodeSelectorTerms: [{matchExpressions: [{key: ssd, operator: Exists}]}]}}}
            podSecurityContext: {runAsUser: 1000650000}
            securityContext: {runAsGroup: 1000650001}
            monitoring: {dashboards: {enabled: true}}
            """;

    @TempDir
    Path folder;

    static List<Path> helms() {
        return List.of(Programs.helm(), Programs.helm4());
    }

    @ParameterizedTest
    @MethodSource("helms")
    void theChartHasTheSameObjectsAsTheInstallManifest(Path helm) throws Exception {
        var manifest = objects(Files.readString(DEPLOY.resolve("install.yaml")));
        String all = run(helm, "template", CHART, "--namespace=etcd-operator", "--set=createNamespace=true")
                .successful();

        assertThat(objects(all)).containsExactlyInAnyOrderElementsOf(manifest);
        assertThat(ofKind(objects(run(helm, "template", CHART).successful()), "Namespace"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "replica=3, replica",
        "replicas=two, replicas",
        "watchNamespaces=shop, watchNamespaces",
        "watchNamespaces={Shop}, watchNamespaces",
        "podLabels.tier=1, tier",
        "resources.limit.memory=1Gi, limit",
        "monitoring.podMonitor.enabled=true, podMonitor",
        "monitoring.podMonitors.interval=30, interval",
        "monitoring.alerts.docsUrl=docs, docsUrl",
        "monitoring.alerts.alertLabels.my-team=a, my-team",
        "'monitoring.alerts.enabled=true,monitoring.alerts.disabled={EtcdDown}', names no alert of this chart: EtcdDown",
        "monitoring.jobs.operator=etcd-members, two different names",
        "webhookPort=70000, webhookPort",
        "serveV1beta2=no, serveV1beta2",
        "leaseSeconds=15000, leaseSeconds",
        "labels.app=mine, cannot change the label app",
        "podLabels.app=mine, cannot change the label app"
    })
    void aWrongValueIsRefusedByName(String value, String named) throws Exception {
        for (Path helm : helms()) {
            var result = run(helm, "template", CHART, "--set=" + value);
            assertThat(result.exitCode()).as(result.output()).isOne();
            assertThat(result.output()).contains(named);
        }
    }

    @ParameterizedTest
    @MethodSource("helms")
    void theObjectsForMonitoringHaveTheContentOfThePlainFiles(Path helm) throws Exception {
        var made = monitoring(
                helm, "{podMonitors: {enabled: true}, alerts: {enabled: true}, dashboards: {enabled: true}}");

        assertThat(ofKind(made, "PodMonitor"))
                .map(monitor -> monitor.get("spec"))
                .containsExactlyInAnyOrder(
                        plain("operator-pod-monitor.yaml").get("spec"),
                        plain("etcd-pod-monitor.yaml").get("spec"));
        var groups = new ArrayList<>(Json.objects(plain("etcd-alerts.yaml"), "groups"));
        groups.addAll(Json.objects(plain("operator-alerts.yaml"), "groups"));
        assertThat(Json.objects(ofKind(made, "PrometheusRule").get(0), "spec", "groups"))
                .isEqualTo(groups);
        var dashboards = ofKind(made, "ConfigMap").get(0);
        assertThat(Json.text(dashboards, "metadata", "labels", "grafana_dashboard"))
                .isEqualTo("1");
        for (String file : List.of("etcd-dashboard.json", "operator-dashboard.json")) {
            assertThat(Json.text(dashboards, "data", file).strip())
                    .isEqualTo(Files.readString(CHART.resolve("monitoring/" + file))
                            .strip());
        }
    }

    @ParameterizedTest
    @MethodSource("helms")
    void theValuesForMonitoringAreApplied(Path helm) throws Exception {
        var made = monitoring(helm, """
                {podMonitors: {enabled: true, labels: {release: stack}, interval: 15s},
                 alerts: {enabled: true, labels: {team: sre}, alertLabels: {route: db, severity: none},
                   disabled: [EtcdBackupMissing, EtcdBackupFailing, EtcdBackupTooOld, EtcdBackupKeyMissing,
                     EtcdContinuousBackupBehind, EtcdDiskSlow], docsUrl: "https://example.com/manual/"},
                 dashboards: {enabled: true, labels: {grafana_dashboard: "true"}, annotations: {folder: etcd}}}
                labels: {team: all}
                watchNamespaces: ["123"]
                """);

        assertThat(ofKind(made, "PodMonitor"))
                .allSatisfy(monitor -> assertThat(monitor.toString()).contains("stack", "\"all\"", "15s"))
                .map(monitor ->
                        Json.object(monitor, "spec", "namespaceSelector").toString())
                .containsExactlyInAnyOrder("{}", "{\"matchNames\":[\"123\"]}");
        assertThat(ofKind(made, "PrometheusRule").get(0).toString())
                .contains("sre", "\"route\":\"db\"", "https://example.com/manual/etcd-operator/alerts.md#etcdnospace")
                .doesNotContain("EtcdDiskSlow", "etcd-backups", "\"none\"");
        assertThat(Json.object(ofKind(made, "ConfigMap").get(0), "metadata").toString())
                .contains("\"grafana_dashboard\":\"true\"", "folder");
        assertThat(ofKind(monitoring(helm, "null"), "PodMonitor")).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("helms")
    void otherNamesOfJobsReachTheMonitorsAlertsAndDashboards(Path helm) throws Exception {
        var made = monitoring(helm, """
                {jobs: {operator: kv-operator, members: "123"},
                 podMonitors: {enabled: true}, alerts: {enabled: true}, dashboards: {enabled: true}}
                """);

        assertThat(made.toString().replace("\\", ""))
                .contains("\"replacement\":\"123\"", "job=\"123\"", "job=\"kv-operator\"", "\"app\":\"etcd-operator\"")
                .doesNotContainPattern("(job|replacement)\\W+etcd-");
    }

    @ParameterizedTest
    @MethodSource("helms")
    void valuesLeaveOutThePoliciesAndTheBudgetAndChangeTheWebhook(Path helm) throws Exception {
        assertThat(run(
                                helm,
                                "template",
                                CHART,
                                "--set=deletionPolicy=false,settingsPolicy=false,podDisruptionBudget=false",
                                "--set=webhookPort=10250,serveV1beta2=false")
                        .successful())
                .contains("containerPort: 10250")
                .containsPattern("OPERATORLIB_WEBHOOK_PORT\\s+value: \"10250\"")
                .containsPattern("SERVE_V1BETA2\\s+value: \"false\"")
                .doesNotContain("ValidatingAdmissionPolicy", "PodDisruptionBudget", "9443");
    }

    @ParameterizedTest
    @MethodSource("helms")
    void aValueSetsTheDurationOfTheLease(Path helm) throws Exception {
        assertThat(run(helm, "template", CHART, "--set=leaseSeconds=45").successful())
                .containsPattern("OPERATORLIB_LEASE_SECONDS\\s+value: \"45\"");
    }

    @ParameterizedTest
    @MethodSource("helms")
    void aValueAddsABudgetWithWhichADrainEvictsOneReplicaAtATime(Path helm) throws Exception {
        // minAvailable would block drains after the Deployment is scaled to one replica
        assertThat(run(helm, "template", CHART, "--set=podDisruptionBudget=true")
                        .successful())
                .contains("kind: PodDisruptionBudget\n", "maxUnavailable: 1\n");
    }

    @ParameterizedTest
    @MethodSource("helms")
    void theSyncOptionsOfTheValuesFollowThatOfAPolicy(Path helm) throws Exception {
        // Argo CD takes the first value of an option
        String values = "{annotations: {argocd.argoproj.io/sync-options: 'Prune=false,Delete=confirm'}}";

        assertThat(renderWithoutContents(helm, CHART, values))
                .map(object -> Json.text(object, "metadata", "annotations", "argocd.argoproj.io/sync-options"))
                .filteredOn(options -> options.contains("Delete=false"))
                .hasSize(4)
                .containsOnly("Delete=false,Prune=false,Delete=confirm");
    }

    @ParameterizedTest
    @MethodSource("helms")
    void theValuesOfTheLastReleaseGiveTheSameObjectsAsWithItsChart(Path helm) throws Exception {
        for (String values : List.of(EVERY_VALUE, """
                {image: any, createNamespace: true, replicas: 0, podLabels: {app: etcd-operator}, labels: null, resources: null,
                 affinity: null, tolerations: null, env: null, podSecurityContext: null, priorityClassName: null}
                """)) {
            var expected = renderWithoutContents(helm, released("chart"), values);
            assertThat(renderWithoutContents(helm, CHART, values)).containsAll(expected);
        }
    }

    /** Leaves out rules, expressions and dashboards, on which no value acts, the label that the Namespace has for its policy, and the order of variables. */
    private List<JsonObject> renderWithoutContents(Path helm, Path chart, String values) throws Exception {
        Path file = Files.writeString(folder.resolve("values.yaml"), values);
        var made = objects(run(helm, "template", chart, "-nshop", "-f", file).successful());
        for (JsonObject object : made) {
            object.remove("rules");
            object.remove("data");
            if (Json.text(object, "kind").equals("ValidatingAdmissionPolicy")) {
                for (String list : List.of("validations", "matchConditions", "variables")) {
                    Json.objects(object, "spec", list)
                            .forEach(entry -> entry.keySet().removeAll(List.of("expression", "messageExpression")));
                }
            }
            if (Json.text(object, "kind").equals("Namespace")) {
                Json.object(object, "metadata").remove("labels");
            }
            Json.objects(object, "spec", "template", "spec", "containers")
                    .forEach(container -> container
                            .getAsJsonArray("env")
                            .asList()
                            .sort(Comparator.comparing(variable -> Json.text(variable, "name"))));
        }
        return made;
    }

    private static Path released(String file) {
        return Releases.last().checkout().resolve("etcd-operator/deploy").resolve(file);
    }

    @Test
    @Slow
    void anEarlierInstallationWithItsPolicyIsUpgradedInPlace() throws Exception {
        Path kubectl = Programs.kubernetes().resolve("kubectl");
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            String at = "--kubeconfig="
                    + Files.writeString(Files.createTempFile(folder, "kubeconfig", ""), server.kubeconfig());
            Object[] uids = {
                at,
                "get",
                "-A",
                "deployment,service,sa,role,clusterrole",
                "-lteam",
                "-ocustom-columns=UID:.metadata.uid"
            };
            run(kubectl, at, "apply", "-f", released("deletion-policy.yaml")).successful();
            for (Path helm : helms()) {
                run(
                                helm,
                                at,
                                "install",
                                "etcd",
                                released("chart"),
                                "--skip-crds",
                                "--set=labels.team=a,watchNamespaces={default}")
                        .successful();
                var before = run(kubectl, uids).successful().lines().toList();

                run(helm, at, "upgrade", "etcd", CHART, "--reuse-values").successful();

                assertThat(run(kubectl, uids).successful().lines())
                        .hasSizeGreaterThan(8)
                        .containsAll(before);
                run(kubectl, at, "get", "validatingadmissionpolicy/etcd-ca-protection")
                        .successful();
                run(helm, at, "upgrade", "etcd", CHART, "--reset-then-reuse-values")
                        .successful();
                assertThat(listBudgets(kubectl, at)).isEmpty();
                run(helm, at, "rollback", "etcd", "1").successful();
                run(helm, at, "uninstall", "etcd").successful();
            }

            run(kubectl, at, "apply", "--server-side", "-f", released("install.yaml"))
                    .successful();
            run(kubectl, at, "apply", "--server-side", "-fdeploy/base/operator.yaml")
                    .successful();
            run(kubectl, at, "apply", "--server-side", "-kdeploy/base").successful();
            assertThat(listBudgets(kubectl, at)).isEmpty();
            run(kubectl, at, "delete", "-fdeploy/base/operator.yaml").successful();
            assertThat(run(kubectl, at, "get", "-A", "role,rolebinding,clusterrole,clusterrolebinding")
                            .successful())
                    .doesNotContain("etcd-operator");
        }
    }

    private static List<String> listBudgets(Path kubectl, String at) throws Exception {
        return run(kubectl, at, "get", "pdb", "-A", "-oname")
                .successful()
                .lines()
                .toList();
    }

    private List<JsonObject> monitoring(Path helm, String values) throws Exception {
        Path file = Files.writeString(folder.resolve("monitoring.yaml"), "monitoring:\n " + values);
        return objects(run(helm, "template", CHART, "-f", file).successful());
    }

    private static JsonObject plain(String file) throws IOException {
        return objects(Files.readString(CHART.resolve("monitoring/" + file))).get(0);
    }

    @Test
    @Slow
    void aReleaseIsInstalledChangedUninstalledAndInstalledAgain() throws Exception {
        Path kubectl = Programs.kubernetes().resolve("kubectl");
        Path values = Files.writeString(folder.resolve("values.yaml"), EVERY_VALUE);
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            Path file = Files.createTempFile(folder, "kubeconfig", "");
            String cluster = "--kubeconfig=" + Files.writeString(file, server.kubeconfig());
            for (String namespace : List.of("platform", "shop", "123")) {
                run(kubectl, cluster, "create", "namespace", namespace).successful();
            }
            run(kubectl, cluster, "label", "namespace", "platform", "pod-security.kubernetes.io/warn=restricted")
                    .successful();
            String operator = "--as=system:serviceaccount:platform:etcd-operator";
            boolean again = false;
            for (Path helm : List.of(Programs.helm4(), Programs.helm(), Programs.helm4())) {
                assertThat(run(helm, cluster, "-nplatform", "install", "etcd", CHART, "--skip-crds=" + again)
                                .successful())
                        .doesNotContain("PodSecurity");
                again = true;
                assertThat(run(kubectl, cluster, operator, "auth", "can-i", "get", "secrets", "-A")
                                .output())
                        .contains("yes");
                moveWebhook(kubectl, cluster);

                run(helm, cluster, "-nplatform", "upgrade", "etcd", CHART, "-f", values)
                        .successful();
                assertThat(run(kubectl, cluster, "-nplatform", "get", "deployment", "-oyaml")
                                .successful())
                        .contains(
                                "mirror.example",
                                "name: mirror",
                                "shop,123",
                                "team: \"on\"",
                                "{{ c }}",
                                "tier: \"1\"",
                                "istio",
                                "-Xss512k",
                                "pool: system",
                                "maxSkew",
                                "cluster-critical",
                                "dedicated",
                                "unreachable",
                                "ssd",
                                "1000650000",
                                "1000650001")
                        .doesNotContain("podAntiAffinity");
                assertThat(run(kubectl, cluster, operator, "auth", "can-i", "list", "secrets", "-n123")
                                .output())
                        .contains("yes");
                assertThat(run(kubectl, cluster, operator, "auth", "can-i", "get", "secrets", "-ndefault")
                                .output())
                        .startsWith("no");

                run(helm, cluster, "-nplatform", "uninstall", "etcd").successful();
                assertThat(run(kubectl, cluster, "get", "crds", "-oname")
                                .successful()
                                .lines())
                        .hasSize(3);
            }
        }
    }

    /** Does what the operator does with its CRDs when it runs in another namespace than they name. */
    private static void moveWebhook(Path kubectl, String cluster) throws Exception {
        run(
                        kubectl,
                        cluster,
                        "patch",
                        "crd",
                        "etcdclusters.etcd.database.coreos.com",
                        "--type=merge",
                        "--field-manager=etcd-operator",
                        "-p{\"spec\":{\"conversion\":{\"webhook\":{\"clientConfig\":{\"service\":{\"namespace\":\"platform\"}}}}}}")
                .successful();
    }

    @Test
    void theBaseHasTheObjectsOfTheManifestWithoutTheCrds() throws Exception {
        var made = objects(run(Programs.kubernetes().resolve("kubectl"), "kustomize", DEPLOY.resolve("base"))
                .successful());

        assertThat(made).containsAll(objects(Files.readString(DEPLOY.resolve("base/operator.yaml"))));
        assertThat(ofKind(made, "Namespace")).hasSize(1);
        assertThat(ofKind(made, "CustomResourceDefinition")).isEmpty();
    }

    @Test
    void anOverlayMovesEveryObjectToAnotherNamespaceAndImage() throws Exception {
        Files.writeString(folder.resolve("kustomization.yaml"), """
                resources: [%s]
                namespace: platform
                images: [{name: localhost/etcd-operator, newName: mirror.example/etcd-operator}]
                """.formatted(
                        folder.toRealPath().relativize(DEPLOY.toRealPath())));

        String made = run(Programs.kubernetes().resolve("kubectl"), "kustomize", folder)
                .successful();

        assertThat(made).contains("image: mirror.example/etcd-operator:").doesNotContain("namespace: etcd-operator");
        assertThat(ofKind(objects(made), "CustomResourceDefinition")).isEmpty();
    }
}
