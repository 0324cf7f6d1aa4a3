package io.operatorlib.etcd.e2e.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.options.GetOption;
import io.operatorlib.KubeApis;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Slow;

/** A real kube-apiserver on a managed etcd, with the cluster and the flags of the manual. Nothing restarts it or its clients. */
@ExtendWith(Installation.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Slow
final class KubeApiServerE2E {
    private static final Site.Security TLS = new Site.Security(true, false);
    private static final String PREFIX = "/registry/configmaps/default/";

    private final Installation installation;
    private final Site site;

    KubeApiServerE2E(Installation installation) {
        this.installation = installation;
        this.site = installation.site("control-plane");
    }

    @AfterEach
    void deleteTheNamespace() {
        site.admin.close();
    }

    @Test
    void itsListsAndWatchesAgreeWithEtcdAfterEachRestore(@TempDir Path folder) throws IOException {
        String page = Files.readString(Checkout.file("docs/etcd-operator/kube-apiserver.md"));
        site.admin.apply(page.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1")
                .replaceFirst("version: .*", "version: " + installation.versions.get(6)));
        site.awaitAtRest("db", 3, TLS);
        try (var clients = new ApiServerClients(startApiServer(page, folder))) {
            clients.start(() -> site.address("kube-apiserver"));
            clients.create("monday");
            String older = backUp("first", clients);
            clients.create("tuesday");

            assertThat(restore("to-newest", Site.STORE + ", to: {latest: true}", clients))
                    .containsExactly("monday");

            clients.create("wednesday");
            backUp("second", clients);
            clients.create("thursday");

            assertThat(restore("to-older", Site.STORE + ", snapshot: " + older, clients))
                    .containsExactly("monday");
            if (PointInTimeE2E.WHOLE) {
                restoreDeletedNamespace(clients);
            }
        }
    }

    private void restoreDeletedNamespace(ApiServerClients clients) {
        var backup = new ContinuousBackup("continuous", site, installation.store);
        backup.start(", compression: gzip");
        backup.awaitStored(readRevision());
        clients.awaitWrites();
        clients.createNamespace("shop");
        var objects = clients.readNamespace("shop");
        var second = backup.awaitSecondAfter(readRevision());
        clients.deleteNamespace("shop");
        clients.create("friday");
        assertThat(clients.readNamespace("shop")).isEmpty();

        assertThat(restore("to-second", "backup: continuous, to: {time: '" + second + "'}", clients))
                .containsExactly("monday");
        assertThat(clients.readNamespace("shop")).hasSize(3).isEqualTo(objects);
    }

    private long readRevision() {
        return site.ask(
                        "db",
                        0,
                        TLS,
                        etcd -> etcd.getKVClient().get(Site.bytes(PREFIX)).get(1, TimeUnit.MINUTES))
                .getHeader()
                .getRevision();
    }

    private KubeApi startApiServer(String page, Path folder) throws IOException {
        String flags = page.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("--etcd-"))
                .collect(Collectors.joining("', '", "'", "'"));
        site.admin.apply("""
                {apiVersion: v1, kind: Secret, metadata: {name: tokens}, stringData: {tokens: 'test,admin,1,system:masters'}}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: kube-apiserver}
                spec:
                  restartPolicy: Never
                  terminationGracePeriodSeconds: 1
                  volumes: [{name: etcd, secret: {secretName: db-client}}, {name: tokens, secret: {secretName: tokens}}]
                  containers:
                    - name: kube-apiserver
                      image: kube-apiserver:test
                      terminationMessagePolicy: FallbackToLogsOnError
                      env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
                      volumeMounts: [{name: etcd, mountPath: /etc/etcd}, {name: tokens, mountPath: /etc/tokens}]
                      args: [%s, '--bind-address=$(POD_IP)', '--advertise-address=$(POD_IP)', --endpoint-reconciler-type=none,
                        --cert-dir=/tmp/certs, --token-auth-file=/etc/tokens/tokens, --service-account-issuer=test,
                        --service-account-key-file=/etc/etcd/tls.crt, --service-account-signing-key-file=/etc/etcd/tls.key]
                """.formatted(flags));
        return KubeApis.fromKubeconfig(
                Files.writeString(folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test}}]
                clusters: [{name: test, cluster: {server: "https://%s:6443", insecure-skip-tls-verify: true}}]
                users: [{name: test, user: {token: test}}]
                """.formatted(site.address("kube-apiserver"))));
    }

    private String backUp(String name, ApiServerClients clients) {
        clients.awaitWrites();
        site.apply("EtcdBackup", name, "cluster: db, " + Site.STORE);
        String snapshot = site.awaitSnapshot(name, "");
        assertThat(site.get("EtcdBackup", name).toString()).contains("\"verified\":true");
        return snapshot;
    }

    /** Restores while the writer works, compares each view with etcd, and returns the names that are not the writer's. */
    private List<String> restore(String name, String spec, ApiServerClients clients) {
        assertThat(site.restore(name, spec)).isEqualTo("Restored");
        site.awaitAtRest("db", 3, TLS);
        clients.awaitWrites();
        clients.pauseWriter();
        Await.until(
                "the watcher and both kinds of lists have the objects of etcd, with their revisions",
                () -> List.of(clients.watched(), clients.listed(true), clients.listed(false)).stream()
                        .allMatch(stored()::equals),
                () -> "etcd " + stored() + "\nwatched " + clients.watched() + "\ncached " + clients.listed(true));
        return stored().keySet().stream()
                .filter(key -> !key.startsWith("load-"))
                .toList();
    }

    /** The revisions of the ConfigMaps by name, read from etcd. */
    private Map<String, String> stored() {
        var all = GetOption.builder().isPrefix(true).withKeysOnly(true).build();
        var revisions = new TreeMap<String, String>();
        site.ask(
                        "db",
                        0,
                        TLS,
                        etcd -> etcd.getKVClient().get(Site.bytes(PREFIX), all).get(1, TimeUnit.MINUTES))
                .getKvs()
                .forEach(entry -> revisions.put(
                        entry.getKey().toString().substring(PREFIX.length()), String.valueOf(entry.getModRevision())));
        return revisions;
    }
}
