package io.operatorlib.etcd.e2e.sizing;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.google.common.base.Throwables;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolume;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.ObjectStore;
import io.operatorlib.etcd.e2e.nodes.RealCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.quickstart.Conditions;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.OnCluster;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.internal.story.Teller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import testsupport.Await;
import testsupport.Programs;

/** Three real nodes with the operator, an S3 server, and a namespace with the Secrets that a cluster and its backups need. */
final class Site {
    static final String NAMESPACE = "bench";
    static final String ROOT_PASSWORD = "only-for-this-benchmark";
    static final String BUCKET = "backups";
    static final String STORE = "store: {type: S3, path: " + BUCKET + "/etcd, secret: s3}";
    static final String ENCRYPTED_STORE = STORE + ", encryption: {secret: keys}";

    /** A cluster's spec without its size and version. Applications log in with the certificate of db-client. */
    static final String SETTINGS = """
            storage: {persistent: {size: 10Gi}}, resources: {requests: {cpu: 250m}}, options: {quotaBackendBytes: 8Gi},
            tls: {clients: Required}, userSecret: root,
            authentication: {enabled: true, users: [{name: db-client, permissions: [{prefix: '', access: ReadWrite}]}]}""";

    /** Far more than any step needs, so that a deadline of the product ends first. */
    private static final Duration STEP_LIMIT = Duration.ofMinutes(90);

    private static final Duration POLL = Duration.ofMillis(500);

    final Teller teller = new Teller(System.out, false);
    final String version = OnCluster.version(BuildOutput.file("etcd-operator"));
    final Path folder;
    final RealCluster cluster;
    final ObjectStore store;
    final EtcdAdmin admin;

    interface Benchmark {
        void run(Site site) throws Exception;
    }

    /** Runs a benchmark in an empty folder, and ends the JVM with its threads. The script stops the nodes, also after Ctrl-C. */
    static void run(Path folder, Benchmark benchmark) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
            System.err.println(Throwables.getStackTraceAsString(failure));
            System.exit(1);
        });
        var site = new Site(folder);
        try {
            benchmark.run(site);
        } finally {
            Files.writeString(folder.resolve("events.txt"), site.cluster.kubectl("events -n " + NAMESPACE));
        }
        System.exit(0);
    }

    private Site(Path folder) throws Exception {
        this.folder = folder;
        this.cluster = RealCluster.withOperator(folder);
        this.store = ObjectStore.start(Programs.s3Server(), folder.resolve("store"), RealCluster.MACHINE, BUCKET);
        Runtime.getRuntime().addShutdownHook(new Thread(store::close));
        this.admin = cluster.namespace(NAMESPACE);
        byte[] key = new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded();
        admin.apply(store.secret("s3") + """
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: root}, stringData: {username: root, password: %s}}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {first.key: %s}}
                """.formatted(ROOT_PASSWORD, new String(key, StandardCharsets.US_ASCII)));
    }

    void apply(String kind, String name, String spec) {
        admin.apply("{apiVersion: etcd.database.coreos.com/v1, kind: %s, metadata: {name: %s}, spec: {%s}}"
                .formatted(kind, name, spec));
    }

    void startContinuousBackup() throws Exception {
        String schedule =
                "schedule: {cron: '0 0 29 2 *', keep: 2, continuous: true}"; // only the uploader takes snapshots
        apply("EtcdBackup", "continuous", "cluster: db, " + ENCRYPTED_STORE + ", " + schedule);
        awaitTrue("EtcdBackup", "continuous", "Continuous");
    }

    JsonObject get(String kind, String name) {
        var plural = kind.toLowerCase(Locale.ROOT) + "s";
        return admin.client().get(new KindRef("etcd.database.coreos.com", "v1", kind, plural, true), admin.key(name));
    }

    List<JsonObject> list(ListQuery query) {
        var objects = new ArrayList<JsonObject>();
        admin.client().list(query, objects::add);
        return objects;
    }

    /** A condition as "True AllServing: message"; empty if it is missing or describes an earlier spec. */
    String describe(String kind, String name, String type) {
        var object = get(kind, name);
        long generation = Json.number(0, object, "metadata", "generation");
        return Conditions.find(object, type)
                .filter(condition -> Json.number(0, condition, "observedGeneration") == generation)
                .map(found -> Json.text(found, "status") + " " + Json.text(found, "reason") + ": "
                        + Json.text(found, "message"))
                .orElse("");
    }

    void awaitTrue(String kind, String name, String type) throws Exception {
        await(name + " is " + type, () -> describe(kind, name, type), () -> {
            String failed = describe(kind, name, "Failed");
            if (failed.startsWith("True")) {
                throw new AssertionError(name + " has failed: " + failed);
            }
            return describe(kind, name, type).startsWith("True");
        });
    }

    /** Waits until the cluster db has its members, and the operator has nothing left to do. */
    void awaitAtRest(int size) throws Exception {
        Supplier<String> ready = () -> describe("EtcdCluster", "db", "Ready");
        await("db is at rest", ready, () -> ready.get().startsWith("True AllServing") && admin.healthy("db", size));
    }

    void await(String what, Supplier<String> progress, Teller.Goal goal) throws Exception {
        teller.step(what, STEP_LIMIT, progress, () -> {
            Await.pause(POLL);
            return goal.reached();
        });
    }

    /** Frees the disk space of deleted claims, as a provisioner would. */
    void emptyReleasedVolumes() throws IOException {
        for (var volume : list(ListQuery.all(BuiltInKinds.of(V1PersistentVolume.class)))) {
            var data = Path.of(Json.text(volume, "spec", "local", "path"));
            if (Json.text(volume, "status", "phase").equals("Released") && Files.exists(data)) {
                Folders.delete(data);
            }
        }
    }
}
