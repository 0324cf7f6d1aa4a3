package io.operatorlib.etcd.e2e.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.GetOption;
import io.grpc.netty.GrpcSslContexts;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.KubeApis;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.histories.ArchivedOperator;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Programs;
import testsupport.Slow;

/** The life of a cluster with real etcd, TLS, users and the longest name, under all rules of {@link PlatformWebhook}. */
@Timeout(900)
@Slow
class PlatformE2E {
    private static final String NAME = "n".repeat(52);
    private static final String SETTINGS = """
              resources: {limits: {cpu: 1, memory: 1Gi}}
              options: {flags: {experimental-warning-apply-duration: 1s}}
              pod:
                template: {spec: {containers: [{name: etcd, env: [{name: GOGC, value: "50"}]}]}}
              storage: {persistent: {size: 1Gi}}
              tls: {clients: Required}
              userSecret: root
              authentication:
                enabled: true
                users: [{name: shop, secret: shop, permissions: [{prefix: load/, access: ReadWrite}]}]
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: root}, stringData: {username: root, password: one}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: shop}, stringData: {password: two}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups},
             spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            """;

    @Test
    void aClusterIsCreatedBackedUpUpgradedAndRecovered(@TempDir Path folder) throws Exception {
        var programs = new LocalPrograms(Programs.etcd(5), Checkout.file("etcd-operator"), List.of(Programs.etcd(6)));
        var options = ArchivedOperator.options(programs, folder);
        var images = options.images().with(LocalImage.machine(PlatformWebhook.PROXY_IMAGE));
        try (var platform = new PlatformWebhook("default");
                var cluster = LocalCluster.start(options.images(images))) {
            var admin = new EtcdAdmin(KubeApis.fromKubeconfig(cluster.kubeconfig()));
            admin.apply(platform.manifest());
            admin.apply(BuildOutput.manifest(1));
            Await.until("the operator is ready", admin::operatorReady, () -> platform.refusals);

            admin.apply(EtcdAdmin.plainCluster(NAME, 3, programs.etcds().firstKey()) + SETTINGS);
            assertThat(await(admin, "EtcdCluster", NAME, "ObjectRefused")).contains("runAsUser is outside the range");
            admin.edit(NAME, "{pod: {ids: Platform}}");
            awaitVersion(admin, programs.etcds().firstKey());
            platform.refusals.clear();

            long acknowledged;
            try (var writer = LoadWriter.paced("load/", () -> admin.endpoints(NAME), url -> client(admin, url))) {
                Await.until("the application writes", () -> writer.acknowledged() > 20, writer::failedTries);
                backUp(admin);
                admin.edit(
                        NAME,
                        "{version: '%s', upgradePath: ['%s']}"
                                .formatted(
                                        programs.etcds().lastKey(),
                                        programs.etcds().firstKey()));
                awaitVersion(admin, programs.etcds().lastKey());
                long before = writer.acknowledged();
                Await.until("it still writes", () -> writer.acknowledged() > before + 20, writer::failedTries);
                assertThat(writer.stopAndCountLost()).isZero();
                acknowledged = writer.acknowledged();
            }
            assertEachMemberHas(admin, acknowledged);

            admin.members(NAME).subList(1, 3).forEach(member -> admin.loseData(member.name()));
            String[] advice = {""};
            Await.until(
                    "the condition has the manifest of the recovery",
                    () -> {
                        advice[0] = await(admin, "EtcdCluster", NAME, "QuorumLost");
                        return advice[0].contains("{apiVersion");
                    },
                    () -> advice[0]);
            admin.apply(advice[0]
                    .substring(advice[0].indexOf("{apiVersion"))
                    .replaceFirst("name: recover-[-\\w]+", "name: r"));
            await(admin, "EtcdRestore", "r", "Restored");
            awaitVersion(admin, programs.etcds().lastKey());

            assertEachMemberHas(admin, acknowledged);
            assertThat(platform.refusals).isEmpty();
            assertThat(platform.admitted).contains("proxy", "etcd-operator", "etcd", "snapshot", "restore-snapshot");
            assertThat(admin.pods(NAME).toString()).contains("--warning-apply-duration=1s", "GOGC");
        }
    }

    private static void backUp(EtcdAdmin admin) {
        admin.apply(
                "{apiVersion: etcd.database.coreos.com/v1, kind: EtcdBackup, metadata: {name: once}, spec: {cluster: "
                        + NAME + ", volume: {claimName: backups}}}");
        await(admin, "EtcdBackup", "once", "SnapshotStored");
        var job = admin.key(Json.text(resource(admin, "EtcdBackup", "once"), "status", "job"));
        Await.until(
                "the Job has ended",
                () ->
                        Json.objects(admin.client().get(BuiltInKinds.of(V1Job.class), job), "status", "conditions")
                                .stream()
                                .anyMatch(condition ->
                                        Json.text(condition, "reason").equals("DeadlineExceeded")));
        await(admin, "EtcdBackup", "once", "SnapshotStored");
        assertThat(Json.flag(resource(admin, "EtcdBackup", "once"), "status", "snapshot", "verified"))
                .isTrue();
    }

    private static JsonObject resource(EtcdAdmin admin, String kind, String name) {
        var type = new KindRef("etcd.database.coreos.com", "v1", kind, kind.toLowerCase(Locale.ROOT) + "s", true);
        return admin.client().get(type, admin.key(name));
    }

    /** Waits for a reason of the condition Ready, and returns its message. */
    private static String await(EtcdAdmin admin, String kind, String name, String reason) {
        JsonObject[] ready = {new JsonObject()};
        Await.until(
                kind + " has " + reason,
                () -> {
                    ready[0] = EtcdAdmin.readiness(resource(admin, kind, name)).orElseGet(JsonObject::new);
                    return Json.text(ready[0], "reason").equals(reason);
                },
                () -> ready[0]);
        return Json.text(ready[0], "message");
    }

    private static void awaitVersion(EtcdAdmin admin, String version) {
        Await.until(
                "three members of " + version + " need users",
                () -> admin.healthy(NAME, 3)
                        && admin.cluster(NAME)
                                .filter(cluster -> Json.at(cluster, "status", "rollout") == null
                                        && Json.text(cluster, "status", "phase").equals("Running")
                                        && Json.text(cluster, "status", "version")
                                                .equals(version)
                                        && cluster.toString().contains("UsersRequired"))
                                .isPresent(),
                () -> admin.cluster(NAME).map(cluster -> cluster.get("status")));
    }

    private static void assertEachMemberHas(EtcdAdmin admin, long writes) throws Exception {
        var range = GetOption.builder()
                .withRange(bytes(String.format(Locale.ROOT, "load/%012d", writes)))
                .withCountOnly(true)
                .build();
        List<String> endpoints = admin.endpoints(NAME);
        assertThat(endpoints).hasSize(3);
        for (String url : endpoints) {
            try (var client = client(admin, url)) {
                var found = client.getKVClient().get(bytes("load/"), range).get(1, TimeUnit.MINUTES);
                assertThat(found.getCount()).as(url).isEqualTo(writes);
            }
        }
    }

    private static Client client(EtcdAdmin admin, String url) {
        var secret = admin.client().get(BuiltInKinds.of(V1Secret.class), admin.key(NAME + "-client"));
        try {
            return Client.builder()
                    .target("dns:///" + URI.create(url).getAuthority())
                    .authority(NAME + "-client")
                    .sslContext(GrpcSslContexts.forClient()
                            .trustManager(file(secret, "ca.crt"))
                            .keyManager(file(secret, "tls.crt"), file(secret, "tls.key"))
                            .build())
                    .user(bytes("shop"))
                    .password(bytes("two"))
                    .waitForReady(false)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static InputStream file(JsonObject secret, String name) {
        return new ByteArrayInputStream(Base64.getDecoder().decode(Json.text(secret, "data", name)));
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
