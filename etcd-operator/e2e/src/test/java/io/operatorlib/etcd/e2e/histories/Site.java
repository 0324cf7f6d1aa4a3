package io.operatorlib.etcd.e2e.histories;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.kubernetes.client.openapi.models.EventsV1Event;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StorageClass;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.ResourceKey;
import io.operatorlib.etcd.e2e.ObjectStore;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.quickstart.Conditions;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.spi.KubeApi;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import testsupport.Await;

/** One namespace of the local cluster, as the user of a history sees it: resources by their manifests, and etcd by a client. */
final class Site {
    static final String STORE = "store: {type: S3, path: backups/etcd, secret: s3}";
    static final String NO_VOLUMES = ", storage: {emptyDir: {}}";
    private static final String GROUP = "etcd.database.coreos.com";
    private static final String PASSWORD = "Schl\u00fcssel$(HOME)";

    final EtcdAdmin admin;
    final String namespace;
    private final KubeClient client;

    /** The cluster ID in each EtcdRestore. A manifest keeps it when it is applied again. */
    private final Map<String, String> replacedIds = new HashMap<>();

    /** What is done with a client of etcd. */
    interface Session<T> {
        T with(Client etcd) throws Exception;
    }

    /** What a cluster requires of its clients. */
    record Security(boolean tls, boolean user) {
        /** The fields of the spec, each after a comma. */
        String spec() {
            return ", tls: {clients: " + (tls ? "Required" : "Disabled") + "}"
                    + (user ? ", userSecret: root, authentication: {enabled: true}" : "");
        }
    }

    Site(KubeApi api, String namespace, ObjectStore store) {
        this.admin = new EtcdAdmin(api, namespace);
        this.client = new KubeClient(api);
        this.namespace = namespace;
        admin.open();
        admin.apply(store.secret("s3"));
        admin.apply("{apiVersion: v1, kind: Secret, metadata: {name: root}, stringData: {username: root, password: '"
                + PASSWORD + "'}}");
    }

    private static KindRef kind(String name) {
        return new KindRef(GROUP, "v1", name, name.toLowerCase(Locale.ROOT) + "s", true);
    }

    private ResourceKey key(String name) {
        return new ResourceKey(namespace, name);
    }

    void apply(String kind, String name, String spec) {
        admin.apply("{apiVersion: " + GROUP + "/v1, kind: " + kind + ", metadata: {name: " + name + "}, spec: {" + spec
                + "}}");
    }

    JsonObject get(String kind, String name) {
        return client.get(kind(kind), key(name));
    }

    /** Deletes a resource after its objects. */
    void delete(String kind, String name) {
        client.delete(kind(kind), key(name), DeleteOptions.DEFAULT.propagation(DeletionPropagation.FOREGROUND));
        Await.until(name + " is gone", () -> client.find(kind(kind), key(name)).isEmpty());
    }

    /** The condition {@code Ready} for the present spec; an empty object until there is one. */
    JsonObject ready(String kind, String name) {
        var resource = get(kind, name);
        return Conditions.find(resource, "Ready")
                .filter(_ -> Json.number(0, resource, "status", "observedGeneration")
                        == Json.number(-1, resource, "metadata", "generation"))
                .orElseGet(JsonObject::new);
    }

    /** Waits until a cluster has its size, and nothing is under way. */
    void awaitAtRest(String name, int size, Security security) {
        Await.until(
                name + " is at rest",
                () -> Json.text(ready("EtcdCluster", name), "status").equals("True")
                        && Json.at(get("EtcdCluster", name), "status", "rollout") == null
                        && (!security.user()
                                || get("EtcdCluster", name).toString().contains("UsersRequired"))
                        && admin.healthy(name, size)
                        && admin.pods(name).stream()
                                .allMatch(pod -> Json.at(pod, "metadata", "deletionTimestamp") == null)
                        && (!security.user() || acceptsLogin(name, security)),
                () -> get("EtcdCluster", name).get("status"));
    }

    /** Data from before authentication was turned on accepts none, until the operator has turned it on again. */
    private boolean acceptsLogin(String cluster, Security security) {
        try {
            ask(
                    cluster,
                    0,
                    security,
                    etcd -> etcd.getKVClient().get(bytes("any")).get(10, TimeUnit.SECONDS));
            return true;
        } catch (IllegalStateException _) {
            return false;
        }
    }

    /** The names of the members of the cluster db, also of those that are leaving. */
    List<String> members() {
        return admin.members("db").stream().map(EtcdAdmin.Member::name).toList();
    }

    /** Waits until a member of the cluster db is gone, and the others and its successor have the same data. */
    void awaitReplaced(String member, int size, Security security) {
        Await.until(
                member + " is replaced",
                () -> !members().contains(member)
                        && get("EtcdCluster", "db").toString().contains("NoDifferenceFound"),
                () -> get("EtcdCluster", "db").get("status"));
        awaitAtRest("db", size, security);
    }

    /** Gives the cluster db volumes of a size, in a class of this namespace, and waits until all members have them. */
    void changeVolumes(String size, String storageClass, int members, Security security) {
        String name = namespace + "-" + storageClass;
        String provisioner = Json.text(
                client.get(BuiltInKinds.of(V1StorageClass.class), new ResourceKey("", "standard")), "provisioner");
        admin.apply("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: " + name + "}, provisioner: "
                + provisioner + ", allowVolumeExpansion: true}");
        admin.edit(
                "db",
                "{\"storage\":{\"emptyDir\":null,\"persistent\":{\"retention\":\"Delete\",\"size\":\"" + size
                        + "\",\"storageClassName\":\"" + name + "\"}}}");
        Await.until(
                "all members have volumes of " + size + " in " + name,
                () -> members().stream()
                        .allMatch(member -> client.find(BuiltInKinds.of(V1PersistentVolumeClaim.class), key(member))
                                .filter(claim -> Json.text(claim, "status", "capacity", "storage")
                                                .equals(size)
                                        && Json.text(claim, "spec", "storageClassName")
                                                .equals(name))
                                .isPresent()),
                () -> get("EtcdCluster", "db").get("status"));
        awaitAtRest("db", members, security);
    }

    /** The messages of the Events with a reason. */
    List<String> events(String reason) {
        var messages = new ArrayList<String>();
        client.list(ListQuery.all(BuiltInKinds.of(EventsV1Event.class)).in(namespace), event -> {
            if (Json.text(event, "reason").equals(reason)) {
                messages.add(Json.text(event, "note"));
            }
        });
        return messages;
    }

    void declareRestore(String name, String spec) {
        String id = replacedIds.computeIfAbsent(name, _ -> admin.clusterId("db"));
        apply("EtcdRestore", name, "cluster: db, clusterId: '" + id + "', " + spec);
    }

    /** Declares a restore of the cluster db, and returns the reason with which it ends. */
    String restore(String name, String spec) {
        declareRestore(name, spec);
        Await.until(
                "the restore " + name + " ends",
                () -> hasEnded(ready("EtcdRestore", name)),
                () -> ready("EtcdRestore", name) + " " + ready("EtcdCluster", "db"));
        return Json.text(ready("EtcdRestore", name), "reason");
    }

    /** Any other trouble may pass, such as a member that answers late on a busy machine. */
    private static boolean hasEnded(JsonObject ready) {
        return Set.of("Restored", "AlreadyRestored").contains(Json.text(ready, "reason"))
                || Json.text(ready, "message").contains("The restore has ended");
    }

    /** The name of the last snapshot of a backup; empty before the first one. */
    String lastSnapshot(String backup) {
        String key = Json.text(get("EtcdBackup", backup), "status", "snapshot", "key");
        return key.substring(key.lastIndexOf('/') + 1);
    }

    /** Waits until a backup has another snapshot, and returns its name. */
    String awaitSnapshot(String backup, String before) {
        Await.until(
                "a snapshot of " + backup,
                () -> !lastSnapshot(backup).equals(before),
                () -> ready("EtcdBackup", backup));
        return lastSnapshot(backup);
    }

    /** The address of a pod that has not failed, once it has one. */
    String address(String pod) {
        Supplier<JsonObject> found = () -> client.get(BuiltInKinds.of(V1Pod.class), key(pod));
        Await.until(pod + " has an address", () -> Json.at(found.get(), "status", "podIP") != null, found);
        var status = Json.object(found.get(), "status");
        assertThat(Json.text(status, "phase")).as("%s", status).isNotEqualTo("Failed");
        return Json.text(status, "podIP");
    }

    /** Does what the CronJob of a backup does at its time. */
    void fire(String backup, String job) {
        var cronJobs = BuiltInKinds.of(V1CronJob.class);
        Await.until(
                "there is a CronJob",
                () -> client.find(cronJobs, key(backup + "-backup")).isPresent());
        var manifest = Json.object(client.get(cronJobs, key(backup + "-backup")), "spec", "jobTemplate");
        Json.object(manifest, "metadata").addProperty("name", job);
        client.create(BuiltInKinds.of(V1Job.class), namespace, manifest, "test");
    }

    /** Asks the member of a cluster with this number. */
    <T> T ask(String cluster, int member, Security security, Session<T> session) {
        var builder = Client.builder()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .target("dns:///"
                        + URI.create(admin.endpoints(cluster).get(member)).getAuthority());
        try {
            if (security.tls()) {
                var secret = client.get(BuiltInKinds.of(V1Secret.class), key(cluster + "-client"));
                builder.sslContext(tls -> tls.trustManager(file(secret, "ca.crt"))
                                .keyManager(file(secret, "tls.crt"), file(secret, "tls.key")))
                        .authority(cluster + "-client." + namespace + ".svc");
            }
            if (security.user()) {
                builder.user(bytes("root")).password(bytes(PASSWORD));
            }
            try (var etcd = builder.build()) {
                return session.with(etcd);
            }
        } catch (Exception e) {
            throw new IllegalStateException("the etcd " + cluster + " does not answer", e);
        }
    }

    private static InputStream file(JsonObject secret, String name) {
        return new ByteArrayInputStream(Base64.getDecoder().decode(Json.text(secret, "data", name)));
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
