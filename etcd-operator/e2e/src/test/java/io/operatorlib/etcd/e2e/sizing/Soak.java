package io.operatorlib.etcd.e2e.sizing;

import io.etcd.jetcd.options.GetOption;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.etcd.e2e.monitoring.Prometheus;
import io.operatorlib.etcd.e2e.sizing.RecordingWriter.Write;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.testing.internal.story.Teller;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import testsupport.Await;

/**
 * Cuts the nodes of etcd's leader, the operator and the uploader off the network in turn, while kube-apiserver writes. It fails if
 * the cluster or its continuous backup lacks an acknowledged write, or if an alert remains. It prints the memory and the threads
 * of each round.
 */
public final class Soak {
    private enum Victim {
        LEADER,
        OPERATOR,
        UPLOADER
    }

    /** Kubernetes reports a node after 50 seconds, so it notices only the second of these cuts. */
    private static final List<Duration> CUTS = List.of(Duration.ofSeconds(35), Duration.ofSeconds(150));

    private static final Duration BETWEEN_CUTS = Duration.ofSeconds(150);
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(250);

    /** The alert on changes of the leader looks back 15 minutes. */
    private static final Duration UNTIL_ALERTS_END = Duration.ofMinutes(20);

    private static final int SIZE = 3;

    private final Site site;
    private final Prometheus prometheus;
    private final RecordingWriter writer = new RecordingWriter();

    private Soak(Site site) throws Exception {
        this.site = site;
        site.apply("EtcdCluster", "db", "size: " + SIZE + ", version: " + site.version + ", " + Site.SETTINGS);
        site.awaitAtRest(SIZE);
        // kube-apiserver compacts the history, which etcd allows only to the role root
        new Clients(site)
                .etcdctl()
                .with("user", "grant-role", "db-client", "root")
                .run()
                .successful();
        site.startContinuousBackup();
        this.prometheus = new Prometheus(site.admin.client(), site.folder, Duration.ofSeconds(30));
        Runtime.getRuntime().addShutdownHook(new Thread(prometheus::close));
    }

    /** Takes an empty folder, and the minutes for which nodes are cut. */
    public static void main(String[] args) throws Exception {
        Site.run(Path.of(args[0]), site -> new Soak(site).run(Duration.ofMinutes(Long.parseLong(args[1]))));
    }

    private void run(Duration length) throws Exception {
        var servers = new HostedApiServers(site);
        servers.start();
        writer.start(BETWEEN_WRITES, servers::listAddresses, (server, name) -> {
            servers.create(server, name);
            return 0; // kube-apiserver does not tell etcd's cluster ID
        });
        writer.awaitWrite();
        var containers = new Containers(site);
        var end = Instant.now().plus(length);
        for (int round = 0; Instant.now().isBefore(end); round++) {
            String row = cut(Victim.values()[round % Victim.values().length], CUTS.get(round % CUTS.size()));
            site.teller.say(row + containers.takePeaks());
        }
        var writes = writer.listWrites();
        check(writes, "the cluster");
        site.teller.step(
                "no alert is pending or firing",
                UNTIL_ALERTS_END,
                () -> listAlerts().toString(),
                () -> {
                    Await.pause(Duration.ofSeconds(10));
                    return listAlerts().isEmpty();
                });
        site.apply(
                "EtcdRestore",
                "latest",
                "cluster: db, clusterId: '" + site.admin.clusterId("db") + "', backup: continuous, to: {latest: true}");
        site.awaitTrue("EtcdRestore", "latest", "Ready");
        site.awaitAtRest(SIZE);
        check(writes, "the restored backup");
        site.teller.say("containers that failed: " + containers.listFailures());
    }

    private String cut(Victim victim, Duration length) throws Exception {
        Await.until(
                "the node of " + victim + " is known", () -> !findNode(victim).isEmpty());
        String node = findNode(victim);
        var began = Instant.now();
        site.cluster.cut(node);
        Await.pause(length);
        var alerts = listAlerts();
        site.cluster.join(node);
        Await.pause(BETWEEN_CUTS);
        site.awaitAtRest(SIZE);
        site.awaitTrue("EtcdBackup", "continuous", "Continuous");
        prometheus.discoverPods();
        return "| %s on %s, cut for %d s | the writer paused for %s | %s | "
                .formatted(victim, node, length.toSeconds(), Teller.seconds(writer.measureLongestPause(began)), alerts);
    }

    private String findNode(Victim victim) {
        if (victim == Victim.OPERATOR) {
            return site.admin.operatorNode();
        }
        String leader = Json.text(site.get("EtcdCluster", "db"), "status", "leader");
        String pattern = victim == Victim.LEADER ? leader : "continuous-uploader-.*";
        return site.list(ListQuery.all(BuiltInKinds.of(V1Pod.class)).in(Site.NAMESPACE)).stream()
                .filter(pod -> !Json.deleting(pod)
                        && Json.text(pod, "metadata", "name").matches(pattern))
                .map(pod -> Json.text(pod, "spec", "nodeName"))
                .findFirst()
                .orElse("");
    }

    private List<String> listAlerts() {
        return prometheus.query("ALERTS").stream()
                .map(alert -> Json.text(alert, "alertname") + " " + Json.text(alert, "alertstate"))
                .distinct()
                .sorted()
                .toList();
    }

    /** Reads from each member, because kube-apiserver could answer from its cache. */
    private void check(List<Write> writes, String where) {
        var clients = new Clients(site);
        var keys = GetOption.builder().isPrefix(true).withKeysOnly(true).build();
        for (int member = 0; member < SIZE; member++) {
            var stored = clients.read(member, Clients.bytes(HostedApiServers.PREFIX), keys).stream()
                    .map(entry -> entry.getKey().toString())
                    .collect(Collectors.toSet());
            for (var write : writes) {
                if (!stored.contains(HostedApiServers.PREFIX + write.key())) {
                    throw new AssertionError(where + " lacks " + write);
                }
            }
        }
        site.teller.say(where + " has all " + writes.size() + " acknowledged writes");
    }
}
