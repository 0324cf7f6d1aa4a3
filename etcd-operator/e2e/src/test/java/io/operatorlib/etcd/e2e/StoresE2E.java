package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.sun.net.httpserver.HttpServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.BackupAndRestore;
import io.operatorlib.quickstart.Contents;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Slow;
import testsupport.StoreEmulator;

/** The Secrets and CAs of Azure and Google reach the pods that the operator creates. */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
@Slow
@SuppressWarnings("InlineFormatString") // the long template would hide the test
class StoresE2E {
    private static final String MANIFESTS = """
            apiVersion: v1
            kind: Secret
            metadata: {name: azure}
            stringData: {AZURE_STORAGE_CONNECTION_STRING: "%s", ca.crt: %s}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: google}
            stringData: {credentials.json: %s}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: company}
            data: {bundle.pem: %2$s}
            ---
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdBackup
            metadata: {name: google}
            spec: {cluster: example, store: %s}
            """;

    private final SharedCluster shared;

    StoresE2E(SharedCluster shared) {
        this.shared = shared;
    }

    @Test
    void aCoreOsManifestStoresInAzureAndAClusterComesBackFromGoogle(@TempDir Path folder) throws Exception {
        var before = Instant.now().minus(Duration.ofHours(1));
        var ca = Certificate.authority("company", before, Duration.ofDays(2));
        var server = ca.issue("store", List.of(StoreEmulator.HOST), before, Duration.ofDays(1));
        var tls = new StoreEmulator.Tls(server.chain(), server.plainKey(), Certificate.trustManagers(ca.chain())[0]);
        var admin = shared.namespace("stores");
        admin.apply(EtcdAdmin.plainCluster("example", 1, shared.newestEtcd()));
        var tokens = tokenServer();
        try (var azure = StoreEmulator.azure(folder, tls);
                var google = StoreEmulator.google(folder, tls)) {
            Await.until("the cluster serves", () -> admin.healthy("example", 1));
            try (var writer = LoadWriter.paced("before/", () -> admin.endpoints("example"))) {
                Await.until("the application writes", () -> writer.acknowledged() > 10);
            }
            String connection = "DefaultEndpointsProtocol=https;AccountName=%s;AccountKey=%s;BlobEndpoint=%s/%1$s"
                    .formatted(StoreEmulator.AZURE_ACCOUNT, StoreEmulator.AZURE_KEY, azure.url());
            String key = StoreEmulator.googleKey(
                    "tester@example.com",
                    "http://127.0.0.1:" + tokens.getAddress().getPort());
            String store = "{type: GCS, path: backups/etcd, secret: google, endpoint: '" + google.url()
                    + "', ca: {configMap: company, key: bundle.pem}}";
            admin.apply(MANIFESTS.formatted(connection, new JsonPrimitive(ca.chain()), new JsonPrimitive(key), store));
            var coreOs = BuildOutput.file("etcd-operator/src/test/resources/coreos/backup-abs.yaml");
            admin.apply(Files.readString(coreOs).replace("namespace: default", "namespace: stores"));

            assertThat(Json.text(verified(admin, "example"), "key")).startsWith("example.backup/stores/example/");
            long revision = Json.number(0, verified(admin, "google"), "revision");

            admin.apply(EtcdAdmin.plainCluster("restored", 1, shared.newestEtcd())
                    + "  restoreFrom: {cluster: example, to: {latest: true}, store: " + store + "}\n");
            var restore = new BackupAndRestore(admin, "example", shared.newestEtcd());
            Await.until("the new cluster serves", () -> restore.isRestored(1), restore::restoring);
            assertThat(Contents.of(admin.endpoints("restored"), Contents.NEWEST))
                    .isEqualTo(Contents.of(admin.endpoints("example"), revision))
                    .hasSizeGreaterThan(10);
            admin.delete("example");
            admin.delete("restored");
        } finally {
            tokens.stop(0);
        }
    }

    private static JsonObject verified(EtcdAdmin admin, String name) {
        Supplier<JsonObject> backup = () ->
                admin.client().find(BackupAndRestore.BACKUPS, admin.key(name)).orElseThrow();
        Await.until(name + " is verified", () -> Json.flag(backup.get(), "status", "snapshot", "verified"), backup);
        return Json.object(backup.get(), "status", "snapshot");
    }

    private static HttpServer tokenServer() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            byte[] token = "{\"access_token\":\"token\",\"expires_in\":3600}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, token.length);
            exchange.getResponseBody().write(token);
            exchange.close();
        });
        server.start();
        return server;
    }
}
