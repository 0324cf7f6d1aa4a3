package io.operatorlib.etcd.e2e.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.histories.ArchivedOperator;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.quickstart.MemberAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Programs;
import testsupport.Slow;

/** The dashboards and the alert rules on a real Prometheus that scrapes two replicas of the operator, and etcd 3.5 to 3.7. */
@Timeout(900)
@Slow
@SuppressWarnings("InlineFormatString") // the long templates would hide the test
class MonitoringE2E {
    /** The clusters without TLS, one for each minor version. */
    private static final List<String> PLAIN = List.of("v5", "v6", "v7");

    private static final Pattern VARIABLE = Pattern.compile("label_values\\((.+), (\\w+)\\)");
    private static final Pattern METRIC =
            Pattern.compile("\\b(?:etcd|grpc|process|operatorlib|controller|workqueue|rest|leader)_\\w+");

    private static final String OTHERS = """
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdCluster
            metadata: {name: tls}
            spec: {size: 1, version: "%1$s", tls: {clients: Required}, legacyDefaults: true}
            ---
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdCluster
            metadata: {name: hibernated}
            spec: {size: 0, version: "%1$s", storage: {persistent: {size: 1Gi}}}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdBackup
            metadata: {name: once}
            spec: {cluster: tls, volume: {claimName: backups}}
            ---
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdBackup
            metadata: {name: hibernated}
            spec: {cluster: hibernated, volume: {claimName: backups}, schedule: {cron: "* * * * *"}}
            """;

    private static final String CONTINUOUS = """
            apiVersion: v1
            kind: Secret
            metadata: {name: keys}
            stringData: {first: "%s"}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: shared}
            spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdBackup
            metadata: {name: continuous}
            spec:
              cluster: tls
              volume: {claimName: shared}
              encryption: {secret: keys}
              schedule: {cron: "0 0 1 1 *", continuous: true}
            """;

    /** A cluster without a schedule raises an alert. */
    private static final String YEARLY = """
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdBackup
            metadata: {name: yearly-%1$s}
            spec: {cluster: %1$s, volume: {claimName: backups}, schedule: {cron: "0 0 1 1 *"}}
            """;

    @Test
    void everyQueryReturnsDataAndNoAlertIsPending(@TempDir Path folder) throws Exception {
        var programs = new LocalPrograms(
                Programs.etcd(7), Checkout.file("etcd-operator"), List.of(Programs.etcd(5), Programs.etcd(6)));
        var versions = List.copyOf(programs.etcds().keySet());
        try (var cluster = ArchivedOperator.startCluster(programs, folder)) {
            var admin = new EtcdAdmin(KubeApis.fromKubeconfig(cluster.kubeconfig()), "shop");
            admin.open();
            admin.apply(BuildOutput.manifest(2));
            Await.until("both replicas are ready", () -> admin.operatorNodes().size() == 2);
            for (int i = 0; i < PLAIN.size(); i++) {
                admin.apply(EtcdAdmin.plainCluster(PLAIN.get(i), 2, versions.get(i)));
            }
            admin.apply(OTHERS.formatted(versions.get(2)));
            admin.apply(CONTINUOUS.formatted(new String(
                    new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded(),
                    StandardCharsets.US_ASCII)));
            PLAIN.forEach(name -> admin.apply(YEARLY.formatted(name)));
            Await.until(
                    "all members serve",
                    () -> admin.healthy("tls", 1) && PLAIN.stream().allMatch(name -> admin.healthy(name, 2)));

            var writers = PLAIN.stream()
                    .map(name -> LoadWriter.paced("key/", () -> admin.endpoints(name), MemberAccess::client))
                    .toList();
            try (var prometheus = new Prometheus(admin.client(), folder, Duration.ofSeconds(1))) {
                // the durations of reconciles need one between two scrapes
                awaitData(prometheus, Set.of("etcd_cluster_phase"));
                admin.edit("hibernated", "{resources: {requests: {memory: '64Mi'}}}");
                awaitData(prometheus, ofDashboards());
                awaitData(prometheus, metricsOf(prometheus.rules()));
                assertThat(prometheus.query("up == 1")).hasSize(2 + 3 * 2 + 1);
                assertThat(prometheus.query("etcd_cluster_phase{namespace='shop', phase='Hibernated'}"))
                        .hasSize(1);
                Await.until(
                        "every rule has been evaluated, and no alert is pending",
                        () -> notSilent(prometheus).isEmpty(),
                        () -> notSilent(prometheus));
                assertVariablesOffer(prometheus, Set.of("shop", "v5", "hibernated", "etcd-operator", "etcdcluster"));
            } finally {
                writers.forEach(LoadWriter::close);
            }
        }
    }

    /** The configuration of Prometheus is what the other test runs. */
    @Test
    void thePodMonitorsSelectAndLabelAsTheConfigurationOfPrometheusDoes() throws IOException {
        var jobs = Json.objects(Prometheus.read("prometheus.yaml"), "scrape_configs");
        var files = List.of("operator-pod-monitor.yaml", "etcd-pod-monitor.yaml");
        for (int i = 0; i < files.size(); i++) {
            var job = jobs.get(i);
            var monitor = Json.object(Prometheus.read(files.get(i)), "spec");
            var endpoint = Json.objects(monitor, "podMetricsEndpoints").get(0);
            var selector = new ArrayList<>(List.of("app=" + Json.text(monitor, "selector", "matchLabels", "app")));
            Json.objects(monitor, "selector", "matchExpressions").forEach(has -> selector.add(Json.text(has, "key")));
            assertThat(job.toString())
                    .contains("\"label\":\"" + String.join(",", selector) + "\"")
                    .contains("_port_name\"],\"regex\":" + endpoint.get("port"));
            assertThat(endpoint.get("honorLabels")).isEqualTo(job.get("honor_labels"));

            // the Prometheus Operator sets namespace and pod itself
            var labels = new ArrayList<>(List.of("job " + job.get("job_name")));
            Json.objects(job, "relabel_configs").stream()
                    .filter(step -> !Json.text(step, "target_label").matches("|namespace|pod"))
                    .forEach(step -> labels.add(Json.text(step, "target_label") + " " + step.get("source_labels")));
            assertThat(Json.objects(endpoint, "relabelings"))
                    .map(step -> Json.text(step, "targetLabel") + " "
                            + step.get(step.has("replacement") ? "replacement" : "sourceLabels"))
                    .isEqualTo(labels);
        }
    }

    private static List<JsonObject> dashboards() throws IOException {
        return List.of(Prometheus.read("etcd-dashboard.json"), Prometheus.read("operator-dashboard.json"));
    }

    /** The queries of all panels for each version of etcd, and the labels that their legends show. */
    private static Set<String> ofDashboards() throws IOException {
        var queries = new TreeSet<String>();
        for (var dashboard : dashboards()) {
            for (var panel : Json.objects(dashboard, "panels")) {
                for (var target : Json.objects(panel, "targets")) {
                    String query = Json.text(target, "expr");
                    var shown = Pattern.compile("\\{\\{(\\w+)}}")
                            .matcher(Json.text(target, "legendFormat"))
                            .results()
                            .map(label -> label.group(1))
                            .toList();
                    for (String name : query.contains("certificate") ? List.of("tls") : PLAIN) {
                        String filled = filled(query, name);
                        queries.add(filled);
                        shown.forEach(label -> queries.add("(%s) unless on (%s) vector(1)".formatted(filled, label)));
                    }
                }
            }
        }
        assertThat(queries).hasSizeGreaterThan(100);
        return queries;
    }

    private static String filled(String query, String cluster) {
        return query.replace("$namespace", "shop")
                .replace("$name", cluster)
                .replace("$job", "etcd-operator")
                .replace("$controller", ".*")
                .replace("$__rate_interval", "5m");
    }

    /** Each metric that a rule names; those of etcd for each of its versions. */
    private static Set<String> metricsOf(List<JsonObject> rules) {
        var queries = new TreeSet<String>();
        rules.stream()
                .flatMap(rule -> METRIC.matcher(Json.text(rule, "query")).results())
                .map(metric -> metric.group())
                .filter(metric -> !metric.equals("etcd_cluster")) // a label
                .filter(metric -> !metric.equals("operatorlib_resources_failing")) // it begins with the first failure
                .forEach(metric -> {
                    if (metric.matches("etcd_(server|disk)_.*")) {
                        PLAIN.forEach(name -> queries.add(metric + "{job='etcd-members',name='" + name + "'}"));
                    } else {
                        queries.add(metric + "{job='etcd-operator'}");
                    }
                });
        assertThat(queries).isNotEmpty();
        return queries;
    }

    private static void awaitData(Prometheus prometheus, Set<String> queries) {
        var empty = new ArrayList<>(queries);
        Await.until(
                "every query returns data",
                () -> {
                    // one at a time, so that the queries do not take the processor from etcd
                    while (!empty.isEmpty() && !prometheus.query(empty.get(0)).isEmpty()) {
                        empty.remove(0);
                    }
                    return empty.isEmpty();
                },
                () -> empty.stream()
                        .filter(query -> prometheus.query(query).isEmpty())
                        .toList());
    }

    /** How fast the disk of a busy machine is, and how often its members elect, is not for this test to say. */
    private static List<JsonObject> notSilent(Prometheus prometheus) {
        return prometheus.rules().stream()
                .filter(rule -> !Json.text(rule, "health").equals("ok")
                        || !(Json.text(rule, "state").equals("inactive")
                                || Json.text(rule, "name").matches("EtcdDiskSlow|EtcdLeaderChangesOften")))
                .toList();
    }

    private static void assertVariablesOffer(Prometheus prometheus, Set<String> values) throws IOException {
        var offered = new TreeSet<String>();
        for (var dashboard : dashboards()) {
            for (var variable : Json.objects(dashboard, "templating", "list")) {
                var query = VARIABLE.matcher(Json.text(variable, "query"));
                if (query.matches()) {
                    prometheus
                            .query(filled(query.group(1), ""))
                            .forEach(labels -> offered.add(Json.text(labels, query.group(2))));
                }
            }
        }
        assertThat(offered).containsAll(values);
    }
}
