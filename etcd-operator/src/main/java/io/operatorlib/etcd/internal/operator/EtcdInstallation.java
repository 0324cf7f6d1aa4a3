package io.operatorlib.etcd.internal.operator;

import io.kubernetes.client.openapi.models.V1PolicyRule;
import io.operatorlib.Controller;
import io.operatorlib.Installation;
import io.operatorlib.Operator;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.yaml.KubeYaml;
import java.util.List;
import java.util.function.UnaryOperator;

/** What the manifests and the chart in the folder {@code deploy} have beyond the operator's definition. */
public final class EtcdInstallation {
    /** The variable with the namespaces to manage. */
    public static final String NAMESPACES = "WATCH_NAMESPACE";

    /** The variable that is {@code false} if the API version of the CoreOS operator is not to be served. */
    public static final String SERVE_V1BETA2 = "SERVE_V1BETA2";

    private static final String NAME = "etcd-operator";

    // if the operator's own node fails, members are not repaired until the operator runs on another node
    private static final String POD = """
            spec:
              tolerations:
              - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
              - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
              containers: [{name: etcd-operator, resources: {requests: {cpu: 250m}}}]
            """;

    private static final String CHART = """
            description: Clusters of etcd, from one manifest each. Install it once per Kubernetes cluster.
            appVersion: %s
            """.formatted(CustomResources.RELEASE);

    /** The files of {@code deploy/chart} that are written by hand. */
    private static final List<String> MONITORING = List.of(
            "templates/monitoring.yaml",
            "monitoring/etcd-alerts.yaml",
            "monitoring/etcd-dashboard.json",
            "monitoring/etcd-pod-monitor.yaml",
            "monitoring/operator-alerts.yaml",
            "monitoring/operator-dashboard.json",
            "monitoring/operator-pod-monitor.yaml",
            "monitoring/prometheus.yaml");

    private EtcdInstallation() {}

    /** @param files reads a resource of this package, to which the build copies parts of the folder {@code deploy} */
    public static Installation create(UnaryOperator<String> files) {
        var installation = Installation.defaults()
                .image("localhost/" + NAME + ":" + CustomResources.RELEASE)
                .podTemplate(PartialPodTemplate.of(KubeYaml.read(POD).get(0)))
                // etcd serves without its operator, and a second budget beside a user's own would block drains
                .withoutDisruptionBudget()
                .namespacesVariable(NAMESPACES)
                .envFromValue(SERVE_V1BETA2, "serveV1beta2")
                .envFromValue("OPERATORLIB_LEASE_SECONDS", "leaseSeconds")
                // the zones of members, and whether there is a better node for one
                .grantIfClusterWide(allowReading("nodes"))
                // backups and restores run the image of the operator's own pod
                .grantInOwnNamespace(allowReading("pods"))
                // installations have these names, and kubectl apply would leave roles of other names behind
                .roleName(NAME)
                .ownRole(NAME + "-election", "leases")
                .ownRole(
                        NAME + "-webhook",
                        "secrets",
                        "services",
                        "endpointslices",
                        "etcdclusters",
                        "etcdbackups",
                        "etcdrestores")
                .ownRole(NAME + "-image", "pods")
                .addOptional("deletionPolicy", files.apply("deploy/deletion-policy.yaml"))
                .addOptional(
                        "settingsPolicy",
                        files.apply("deploy/settings-policy.yaml") + "---\n"
                                + files.apply("deploy/template-policy.yaml"))
                .chartFile("Chart.yaml", CHART)
                .chartFile("values.yaml", files.apply("values.yaml"))
                .chartFile("values.schema.json", files.apply("values.schema.json"));
        for (String path : MONITORING) {
            installation = installation.chartFile(path, files.apply("deploy/chart/" + path));
        }
        // A parent chart with an EtcdCluster needs them. In another namespace, the operator corrects their webhook.
        var converting = Operator.named(NAME).webhookServer(CustomResources.WEBHOOK.namespace(NAME));
        for (Crd crd : CustomResources.ALL) {
            // only the CRD of a kind with a controller has the default status
            var operator =
                    converting.crd(crd).controller(Controller.of(crd.kind()).reconcile(_ -> Plan.withoutStatus()));
            installation = installation.chartFile("crds/" + crd.kind().plural() + ".yaml", operator.crdManifests());
        }
        return installation;
    }

    private static V1PolicyRule allowReading(String resource) {
        return new V1PolicyRule()
                .addApiGroupsItem("")
                .addResourcesItem(resource)
                .verbs(List.of("get", "list", "watch"));
    }
}
