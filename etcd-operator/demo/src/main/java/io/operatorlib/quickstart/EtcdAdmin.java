package io.operatorlib.quickstart;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.etcd.jetcd.Client;
import io.kubernetes.client.openapi.models.V1CustomResourceDefinition;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Lease;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1Node;
import io.kubernetes.client.openapi.models.V1PersistentVolume;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.internal.story.Manifests;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What an administrator does and sees in one namespace: manages etcd clusters and the operator through the Kubernetes API, and
 * finds the members' processes on this machine.
 */
public final class EtcdAdmin {
    private static final KindRef CLUSTERS =
            new KindRef("etcd.database.coreos.com", "v1", "EtcdCluster", "etcdclusters", true);
    private static final KindRef PODS = BuiltInKinds.of(V1Pod.class);
    private static final KindRef CLAIMS = BuiltInKinds.of(V1PersistentVolumeClaim.class);
    private static final KindRef VOLUMES = BuiltInKinds.of(V1PersistentVolume.class);
    private static final KindRef NODES = BuiltInKinds.of(V1Node.class);
    private static final ResourceKey OPERATOR = new ResourceKey("etcd-operator", "etcd-operator");

    private static final String NAME = "--name=";

    private final KubeClient client;
    private final String namespace;
    private final Manifests manifests;
    private final MemberAccess access;

    public EtcdAdmin(KubeApi api) {
        this(api, "default");
    }

    public EtcdAdmin(KubeApi api, String namespace) {
        this(api, namespace, MemberAccess.DIRECT);
    }

    public EtcdAdmin(KubeApi api, String namespace, MemberAccess access) {
        this.client = new KubeClient(api);
        this.namespace = namespace;
        this.access = access;
        this.manifests = new Manifests(client, namespace);
    }

    /**
     * A member, as the cluster's status reports it.
     *
     * @param id in hexadecimal digits
     * @param role {@code Voter}, {@code Learner}, or another role of the status
     */
    public record Member(String name, String id, String role, boolean healthy) {
        boolean voter() {
            return role.equals("Voter");
        }
    }

    public void apply(String yaml) {
        manifests.apply(yaml);
    }

    /** Creates the namespace. */
    public void open() {
        manifests.apply("{apiVersion: v1, kind: Namespace, metadata: {name: " + namespace + "}}");
    }

    /** Deletes the namespace with everything in it. */
    public void close() {
        client.delete(BuiltInKinds.of(V1Namespace.class), new ResourceKey("", namespace), DeleteOptions.DEFAULT);
    }

    /** The shortest manifest of a cluster, which requires TLS and keeps its data on volumes. */
    public static String cluster(String name, int size, String version) {
        return """
                apiVersion: etcd.database.coreos.com/v1
                kind: EtcdCluster
                metadata:
                  name: %s
                spec:
                  size: %d
                  version: %s
                """.formatted(name, size, version);
    }

    /** A manifest of a cluster that has TLS, volumes and compaction only if further lines ask for them. */
    public static String plainCluster(String name, int size, String version) {
        return cluster(name, size, version) + "  legacyDefaults: true\n";
    }

    public void resize(String name, int size) {
        edit(name, "{\"size\":" + size + "}");
    }

    /** Changes fields of a cluster's spec, by a merge patch. */
    public void edit(String name, String spec) {
        client.mergePatch(CLUSTERS, key(name), Json.parse("{\"spec\":" + spec + "}"), "quickstart");
    }

    public void delete(String name) {
        client.delete(CLUSTERS, key(name), DeleteOptions.DEFAULT.propagation(DeletionPropagation.BACKGROUND));
    }

    /** Deletes the volume claims that a cluster has left, and with them its Secrets. */
    public void deleteClaims(String cluster) {
        var claims = new ArrayList<JsonObject>();
        client.list(ListQuery.all(CLAIMS).in(namespace).labelled("etcd_cluster=" + cluster), claims::add);
        claims.forEach(
                claim -> client.delete(CLAIMS, key(Json.text(claim, "metadata", "name")), DeleteOptions.DEFAULT));
    }

    /** Deletes a cluster, and kills its pods without a grace period. */
    public void abandon(String name) {
        delete(name);
        for (JsonObject pod : pods(name)) {
            client.delete(
                    PODS,
                    key(Json.text(pod.getAsJsonObject("metadata"), "name")),
                    DeleteOptions.DEFAULT.grace(Duration.ZERO));
        }
    }

    public void deletePod(String name) {
        client.delete(PODS, key(name), DeleteOptions.DEFAULT.propagation(DeletionPropagation.BACKGROUND));
    }

    /** Deletes the data of a member: its pod, and its volume claim if it has one. */
    public void loseData(String member) {
        if (client.find(CLAIMS, key(member)).isPresent()) {
            client.delete(CLAIMS, key(member), DeleteOptions.DEFAULT);
        }
        deletePod(member);
    }

    /** Tells whether the cluster has the CRD of EtcdClusters, as it does once any etcd operator has run there. */
    boolean hasCrd() {
        var name = new ResourceKey("", "etcdclusters.etcd.database.coreos.com");
        return client.find(BuiltInKinds.of(V1CustomResourceDefinition.class), name)
                .isPresent();
    }

    /** Tells whether the operator has a ready replica in any namespace. */
    boolean anyOperatorReady() {
        var deployments = new ArrayList<JsonObject>();
        client.list(ListQuery.all(BuiltInKinds.of(V1Deployment.class)).labelled("app=etcd-operator"), deployments::add);
        return deployments.stream().anyMatch(EtcdAdmin::hasReadyReplica);
    }

    /** The desired number of operator replicas. */
    public int operatorReplicas() {
        return client.find(BuiltInKinds.of(V1Deployment.class), OPERATOR)
                .flatMap(deployment -> at(deployment, "spec", "replicas"))
                .orElseThrow()
                .getAsInt();
    }

    public void scaleOperator(int replicas) {
        client.mergePatch(
                BuiltInKinds.of(V1Deployment.class),
                OPERATOR,
                Json.parse("{\"spec\":{\"replicas\":" + replicas + "}}"),
                "quickstart");
    }

    /** The number of the operator's pods, ready or not. */
    public int operatorPods() {
        return count(ListQuery.all(PODS).in(OPERATOR.namespace()));
    }

    public boolean operatorReady() {
        return client.find(BuiltInKinds.of(V1Deployment.class), OPERATOR)
                .filter(EtcdAdmin::hasReadyReplica)
                .isPresent();
    }

    private static boolean hasReadyReplica(JsonObject deployment) {
        return at(deployment, "status", "readyReplicas")
                .map(ready -> ready.getAsInt() > 0)
                .orElse(false);
    }

    public Optional<JsonObject> cluster(String name) {
        return client.find(CLUSTERS, key(name));
    }

    /** The ID that an EtcdRestore of this cluster must name. */
    public String clusterId(String name) {
        return Json.text(cluster(name).orElseThrow(), "status", "clusterId");
    }

    public KubeClient client() {
        return client;
    }

    /** The members that a cluster's status reports. */
    public List<Member> members(String name) {
        var members = new ArrayList<Member>();
        var reported = cluster(name).flatMap(cluster -> at(cluster, "status", "members"));
        for (JsonElement element : reported.map(JsonElement::getAsJsonArray).orElse(new JsonArray())) {
            var member = element.getAsJsonObject();
            members.add(new Member(
                    Json.text(member, "name"),
                    Json.text(member, "id"),
                    Json.text(member, "role"),
                    Json.text(member, "health").equals("Serving")));
        }
        return members;
    }

    public List<Member> healthyVoters(String name) {
        return members(name).stream()
                .filter(member -> member.voter() && member.healthy())
                .toList();
    }

    /** Tells whether a cluster has exactly so many members, all of them healthy voters, and a pod for each. */
    public boolean healthy(String name, int size) {
        return healthyVoters(name).size() == size
                && members(name).size() == size
                && pods(name).size() == size;
    }

    /** A cluster's pods, by name. */
    public List<JsonObject> pods(String cluster) {
        var pods = new ArrayList<JsonObject>();
        client.list(ListQuery.all(PODS).in(namespace).labelled("etcd_cluster=" + cluster), pods::add);
        return pods;
    }

    /** Tells whether the member in a pod serves a linearizable read now. */
    public boolean serves(String pod) {
        return client.find(PODS, key(pod))
                .flatMap(found -> access.clientUrl(found)
                        .map(url -> MemberAccess.reads(
                                url, connect(Json.text(found, "metadata", "labels", "etcd_cluster")))))
                .orElse(false);
    }

    /** Makes clients for the URLs of a cluster's members. With TLS, they use the Secret for applications. */
    public Function<String, Client> connect(String cluster) {
        String name = cluster + "-client";
        return url -> url.startsWith("https://")
                ? MemberAccess.client(
                        url, client.get(BuiltInKinds.of(V1Secret.class), key(name)), name + "." + namespace + ".svc")
                : MemberAccess.client(url);
    }

    /** The client URLs of a cluster's running pods. */
    public List<String> endpoints(String cluster) {
        return pods(cluster).stream()
                .flatMap(pod -> access.clientUrl(pod).stream())
                .toList();
    }

    /** The node of a pod; empty if it has none. */
    public String node(String pod) {
        return client.find(PODS, key(pod)).map(EtcdAdmin::node).orElse("");
    }

    /** The node of a pod, with its zone if it has one, as text. */
    public String place(String pod) {
        String node = node(pod);
        return client.find(NODES, new ResourceKey("", node))
                .flatMap(found -> at(found, "metadata", "labels"))
                .map(labels -> labels.getAsJsonObject().get("topology.kubernetes.io/zone"))
                .map(zone -> node + " in " + zone.getAsString())
                .orElse(node);
    }

    private static String node(JsonObject pod) {
        return at(pod, "spec", "nodeName").map(JsonElement::getAsString).orElse("");
    }

    /** The node of the operator replica that is ready and holds the lease, if there is one; empty if there is none. */
    public String operatorNode() {
        String leader = client.find(BuiltInKinds.of(V1Lease.class), OPERATOR)
                .flatMap(lease -> at(lease, "spec", "holderIdentity"))
                .map(JsonElement::getAsString)
                .orElse("");
        return operators(pod -> leader.startsWith(Json.text(pod.getAsJsonObject("metadata"), "name"))).stream()
                .findFirst()
                .orElse("");
    }

    /** The nodes of the operator replicas that are ready. */
    public List<String> operatorNodes() {
        return operators(_ -> true);
    }

    private List<String> operators(Predicate<JsonObject> which) {
        var nodes = new ArrayList<String>();
        client.list(ListQuery.all(PODS).in(OPERATOR.namespace()), pod -> {
            if (ready(pod) && !pod.getAsJsonObject("metadata").has("deletionTimestamp") && which.test(pod)) {
                nodes.add(node(pod));
            }
        });
        return nodes;
    }

    /** The addresses of the operator's pods, ready or not. */
    public Set<String> operatorAddresses() {
        var addresses = new HashSet<String>();
        client.list(
                ListQuery.all(PODS).in(OPERATOR.namespace()),
                pod -> at(pod, "status", "podIP").ifPresent(address -> addresses.add(address.getAsString())));
        return addresses;
    }

    /** Tells whether the condition {@code Ready} of a node is true. */
    public boolean nodeReady(String name) {
        return client.find(NODES, new ResourceKey("", name))
                .map(EtcdAdmin::ready)
                .orElse(false);
    }

    private static boolean ready(JsonObject object) {
        return readiness(object)
                .filter(condition -> Json.text(condition, "status").equals("True"))
                .isPresent();
    }

    /** The condition {@code Ready} of an object; empty before it has one. */
    public static Optional<JsonObject> readiness(JsonObject object) {
        return Conditions.find(object, "Ready");
    }

    /** The pod with the fewest restarts: the back-off delays the restart of the others. */
    public String podWithFewestRestarts(String cluster) {
        return pods(cluster).stream()
                .map(pod -> pod.getAsJsonObject("metadata").get("name").getAsString())
                .min(Comparator.comparing(this::restarts))
                .orElseThrow();
    }

    /** How often the container of a pod was restarted. */
    public int restarts(String pod) {
        return client.find(PODS, key(pod))
                .flatMap(found -> at(found, "status", "containerStatuses"))
                .flatMap(all -> all.getAsJsonArray().asList().stream()
                        .filter(container -> Json.text(container, "name").equals("etcd"))
                        .findFirst())
                .map(etcd -> (int) Json.number(0, etcd, "restartCount"))
                .orElse(0);
    }

    /** The number of pods, Services and volume claims that a cluster has. */
    public int remainingObjects(String cluster) {
        var selector = "etcd_cluster=" + cluster;
        return count(ListQuery.all(PODS).in(namespace).labelled(selector))
                + count(ListQuery.all(BuiltInKinds.of(V1Service.class))
                        .in(namespace)
                        .labelled(selector))
                + claims(cluster);
    }

    /** The directory on this machine that is a member's volume; empty if it has none. */
    public Optional<Path> volume(String member) {
        return client.find(CLAIMS, key(member))
                .flatMap(claim -> at(claim, "spec", "volumeName"))
                .flatMap(name -> client.find(VOLUMES, new ResourceKey("", name.getAsString())))
                .flatMap(volume -> at(volume, "spec", "hostPath"))
                .map(place -> Path.of(Json.text(place.getAsJsonObject(), "path")));
    }

    /** The number of volume claims of a cluster. */
    public int claims(String cluster) {
        return count(ListQuery.all(CLAIMS).in(namespace).labelled("etcd_cluster=" + cluster));
    }

    /** Tells whether a member's process runs on this machine and is visible. */
    public static boolean isLocal(String member) {
        return find(member).isPresent();
    }

    /** The process of a member on this machine, if it runs. */
    public static Optional<ProcessHandle> find(String member) {
        return etcds(name -> name.equals(member)).findFirst();
    }

    /** The running process of a member on this machine. */
    public static ProcessHandle process(String member) {
        return find(member).orElseThrow(() -> new IllegalStateException("no process of member " + member));
    }

    /** The number of processes of a cluster's members on this machine. */
    public static long processes(String cluster) {
        return etcds(name -> name.startsWith(cluster + "-")).count();
    }

    private static Stream<ProcessHandle> etcds(Predicate<String> name) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .command()
                        .map(command -> command.endsWith("/etcd"))
                        .orElse(false))
                .filter(process -> process.info()
                        .arguments()
                        .map(all -> Stream.of(all)
                                .anyMatch(argument ->
                                        argument.startsWith(NAME) && name.test(argument.substring(NAME.length()))))
                        .orElse(false));
    }

    private int count(ListQuery query) {
        var found = new ArrayList<JsonObject>();
        client.list(query, found::add);
        return found.size();
    }

    public ResourceKey key(String name) {
        return new ResourceKey(namespace, name);
    }

    private static Optional<JsonElement> at(JsonObject object, String first, String second) {
        return Optional.ofNullable(object.getAsJsonObject(first)).map(inner -> inner.get(second));
    }
}
