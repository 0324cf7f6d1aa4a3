package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.Conditions;
import io.operatorlib.quickstart.Contents;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.quickstart.OnCluster;
import io.operatorlib.testing.internal.local.Kubectl;
import io.operatorlib.testing.internal.story.Teller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A cluster named db, on volumes, in a namespace of its own. */
final class Database implements AutoCloseable {
    private static final Duration STEP_LIMIT = Duration.ofMinutes(6);
    private static final int WRITES = 100;

    private final Teller teller = new Teller(System.out, false);
    private final RealCluster cluster;
    private final String namespace;
    final EtcdAdmin admin;

    Database(RealCluster cluster, String namespace, int size, String fields) throws Exception {
        this(cluster, namespace, size, "{size: 1Gi}", fields);
    }

    Database(RealCluster cluster, String namespace, int size, String volumes, String fields) throws Exception {
        this.cluster = cluster;
        this.namespace = namespace;
        this.admin = cluster.namespace(namespace);
        teller.chapter(namespace);
        admin.apply("""
                    {apiVersion: etcd.database.coreos.com/v1, kind: EtcdCluster, metadata: {name: db},
                     spec: {size: %d, version: %s, legacyDefaults: true, storage: {persistent: %s}%s}}""".formatted(size, OnCluster.version(BuildOutput.file("etcd-operator")), volumes, fields));
        await("it serves", () -> admin.healthy("db", size) && condition("Ready").startsWith("AllServing"));
    }

    void await(String what, Teller.Goal goal) throws Exception {
        teller.step(what, STEP_LIMIT, () -> condition("Ready"), goal);
    }

    /** Runs kubectl in its namespace. The flag comes last, as a plugin needs it. */
    String kubectl(String arguments) {
        return cluster.kubectl(arguments + " -n " + namespace);
    }

    Kubectl.Outcome run(String arguments) {
        return cluster.run(arguments + " -n " + namespace);
    }

    /** Deletes its namespace. */
    @Override
    public void close() {
        admin.close();
    }

    boolean healthy() {
        return admin.healthy("db", 3) && condition("Ready").startsWith("AllServing");
    }

    List<String> members() {
        return admin.members("db").stream().map(EtcdAdmin.Member::name).toList();
    }

    List<String> nodes() {
        return members().stream().map(admin::node).sorted().toList();
    }

    /** Its reason and its message. */
    String condition(String type) {
        return admin.cluster("db").map(etcd -> Conditions.describe(etcd, type)).orElse("");
    }

    Map<String, String> written() throws Exception {
        try (var writer = LoadWriter.start("key/", () -> admin.endpoints("db"))) {
            await("an application writes", () -> writer.acknowledged() > WRITES);
            assertThat(writer.stopAndCountLost()).isZero();
        }
        return contents();
    }

    Map<String, String> contents() throws InterruptedException {
        var serving =
                admin.healthyVoters("db").stream().map(EtcdAdmin.Member::name).toList();
        var endpoints = admin.pods("db").stream()
                .filter(pod -> serving.contains(Json.text(pod, "metadata", "name")))
                .flatMap(pod -> MemberAccess.DIRECT.clientUrl(pod).stream())
                .toList();
        var contents = Contents.of(endpoints, Contents.NEWEST);
        assertThat(contents).hasSizeGreaterThan(WRITES);
        return contents;
    }

    /** Deletes the content of the members' volumes, and kills their processes. */
    void empty(String... members) throws IOException {
        var processes = List.of(members).stream().map(EtcdAdmin::process).toList();
        for (String member : members) {
            String volume =
                    cluster.kubectl("-n " + namespace + " get pvc " + member + " -o jsonpath={.spec.volumeName}");
            Path data = Path.of(cluster.kubectl("get pv " + volume + " -o jsonpath={.spec.local.path}"), "data");
            Files.move(
                    data, Files.createTempDirectory(cluster.scratch(), member).resolve("data"));
        }
        processes.forEach(ProcessHandle::destroyForcibly);
    }

    /** Applies the manifest that kubectl describe shows, waits for the restore, and returns the message. */
    String followAdvice() throws Exception {
        await("the loss is reported with a survivor", () -> condition("Ready").matches("QuorumLost.*member: .*"));
        String message = condition("Ready");
        teller.note(message);
        cluster.kubectl(
                "-n " + namespace + " get etcd db -o jsonpath='{.status.recovery.manifest}' | kubectl create -f -");
        await(
                "it is restored",
                () -> admin.healthyVoters("db").size() == 3
                        && condition("Ready").matches("(AllServing|PodLeaving).*")
                        && cluster.run("-n " + namespace + " wait etcdrestore --all --for=condition=Ready --timeout=1s")
                                        .exitCode()
                                == 0);
        return message;
    }
}
