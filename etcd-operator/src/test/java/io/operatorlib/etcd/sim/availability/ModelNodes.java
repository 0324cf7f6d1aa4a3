package io.operatorlib.etcd.sim.availability;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Operator;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.operator.Controllers;
import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.cluster.kubelet.AddressPool;
import io.operatorlib.testing.cluster.kubelet.Kubelet;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Nodes with kubelets, and a scheduler. It prefers empty nodes, obeys a pod's required node affinity, and treats all volumes as
 * local ones.
 */
final class ModelNodes {
    private static final String NODES = "/api/v1/nodes";

    private final TestCluster cluster;
    private final Map<String, String> zones = new TreeMap<>();
    private final Set<String> closed = new TreeSet<>();
    private final Map<String, String> nodesOfVolumes = new HashMap<>();
    private boolean changed;

    /**
     * @param readsNodes whether the operator does
     * @param zonesOfNodes of node1, node2 and so on
     */
    ModelNodes(Sim sim, boolean readsNodes, String... zonesOfNodes) {
        cluster = TestCluster.of(
                        sim,
                        TestCluster.shippedRole(),
                        TestCluster.NODE.binds(false),
                        etcd -> Operator.named("etcd-operator")
                                .crd(CustomResources.CLUSTERS_TODAY)
                                .controller(Controllers.clusters(etcd, OperatorImage.of(Map.of()), readsNodes))
                                .options(Controllers.CLUSTER_OPTIONS))
                .withStorage();
        for (String zone : zonesOfNodes) {
            int number = zones.size() + 1;
            String node = "node" + number;
            zones.put(node, zone);
            var settings = KubeletSettings.ofNode(node)
                    .events(false)
                    .binds(false)
                    .pool(AddressPool.Range.parse("10.244." + number + ".0/24"));
            cluster.kubernetes()
                    .program(
                            node,
                            ports -> new Kubelet(
                                            ports.kubeApi(),
                                            ports.scheduler(),
                                            cluster.runtime().containers(),
                                            settings)
                                    .run());
            cluster.kubernetes().create(NODES, """
                        {"apiVersion": "v1", "kind": "Node",
                         "metadata": {"name": "%s", "labels": {"topology.kubernetes.io/zone": "%s"}}}""".formatted(node, zone));
            heartbeat(node, sim);
        }
        cluster.kubernetes()
                .server()
                .observe(request -> changed |= request.resource().equals("pods") && request.changed());
        sim.scheduler().fork("scheduler", () -> schedule(sim));
    }

    private void schedule(Sim sim) {
        try {
            while (true) {
                sim.scheduler().sleep(Duration.ofMillis(500));
                if (changed) {
                    changed = false;
                    pods().stream()
                            .filter(pod -> node(pod).isEmpty()
                                    && Json.objects(pod, "spec", "schedulingGates")
                                            .isEmpty())
                            .forEach(pod -> schedule(pod, sim));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    TestCluster cluster() {
        return cluster;
    }

    private void heartbeat(String node, Sim sim) {
        cluster.kubernetes().patch(NODES + "/" + node + "/status", """
                {"status": {"conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": "%s"}]}}""".formatted(now(sim)));
    }

    private static Instant now(Sim sim) {
        return sim.scheduler().now().truncatedTo(ChronoUnit.SECONDS);
    }

    /** Cordons a node, or ends that. */
    void cordon(String node, boolean whether) {
        full(node, whether);
        cluster.kubernetes().patch(NODES + "/" + node, "{\"spec\": {\"unschedulable\": " + whether + "}}");
    }

    /** A full node takes no pod, and its object does not show that. */
    void full(String node, boolean whether) {
        changed |= whether ? closed.add(node) : closed.remove(node);
    }

    List<JsonObject> pods() {
        return cluster.kubernetes().list(TestCluster.PODS);
    }

    List<String> membersOn(String node) {
        return pods().stream()
                .filter(pod -> node(pod).equals(node))
                .map(TestCluster::name)
                .toList();
    }

    /** The number of pods on each node. */
    List<Integer> counts() {
        return zones.keySet().stream().map(node -> membersOn(node).size()).toList();
    }

    private static String node(JsonObject pod) {
        return Json.text(pod, "spec", "nodeName");
    }

    private void schedule(JsonObject pod, Sim sim) {
        String name = TestCluster.name(pod);
        var chosen = zones.keySet().stream()
                .filter(node -> !closed.contains(node) && allows(pod, node))
                .filter(node -> nodesOfVolumes.getOrDefault(name, node).equals(node))
                .min(Comparator.comparing(node -> membersOn(node).size()));
        if (chosen.isPresent()) {
            nodesOfVolumes.put(name, chosen.get());
            cluster.kubernetes().create(TestCluster.PODS + "/" + name + "/binding", """
                    {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "%s"},
                     "target": {"kind": "Node", "name": "%s"}}""".formatted(name, chosen.get()));
        } else if (Json.objects(pod, "status", "conditions").stream()
                .noneMatch(condition -> Json.text(condition, "reason").equals("Unschedulable"))) {
            cluster.kubernetes().patch(TestCluster.PODS + "/" + name + "/status", """
                    {"status": {"conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable",
                        "message": "no node fits", "lastTransitionTime": "%s"}]}}""".formatted(now(sim)));
        }
    }

    private boolean allows(JsonObject pod, String node) {
        var required =
                Json.object(pod, "spec", "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution");
        return Json.objects(required, "nodeSelectorTerms").stream()
                .allMatch(term -> !excludes(term, "matchFields", node)
                        && !excludes(term, "matchExpressions", zones.getOrDefault(node, "")));
    }

    private static boolean excludes(JsonObject term, String rules, String value) {
        return Json.objects(term, rules).stream()
                .anyMatch(rule -> Json.text(rule, "operator").equals("NotIn")
                        && rule.getAsJsonArray("values").contains(new JsonPrimitive(value)));
    }
}
