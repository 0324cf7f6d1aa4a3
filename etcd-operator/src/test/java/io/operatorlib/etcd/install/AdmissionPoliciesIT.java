package io.operatorlib.etcd.install;

import static io.operatorlib.etcd.install.Manifests.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Programs;
import testsupport.Servers;

/** The policies of the install manifest for settings, volumes and the CA, and the restore policy, on a real kube-apiserver without an operator. */
final class AdmissionPoliciesIT {
    private static final String VOLUMES = "storage: {persistent: {size: 1Gi, retention: Delete}}";
    private static final String DURABLE =
            VOLUMES + ", options: {autoCompactionMode: periodic, autoCompactionRetention: 1h}";
    private static final String TLS = ", tls: {clients: Required}";
    private static final String SAFE = DURABLE + TLS;
    private static final String RETAIN = "--patch=spec: {storage: {persistent: {retention: null}}}";
    private static final String NO_BUDGET = "disruptionBudget: {enabled: false}";

    @TempDir
    static Path folder;

    private static KubeApiServerProcess server;
    private static String at;

    @BeforeAll
    static void install() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        at = "--kubeconfig=" + Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
        kubectl("apply --server-side -f deploy/chart/crds -f deploy/install.yaml")
                .successful();
        // the API server loads policies with a delay, and this one was created last
        Await.within(Duration.ofMinutes(5)).untilAsserted(() -> {
            var created = kubectl("create --dry-run=server -f", cluster("any", NO_BUDGET));
            assertThat(created.output()).contains("Warning");
        });
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    private static ChildProcess kubectl(String words, Object... more) throws Exception {
        return run(
                Programs.kubernetes().resolve("kubectl"),
                Stream.concat(Stream.of(words.split(" ", -1)), Stream.concat(Stream.of(more), Stream.of(at)))
                        .toArray());
    }

    private static Path cluster(String name, String spec) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), """
                apiVersion: etcd.database.coreos.com/v1
                kind: EtcdCluster
                metadata: {name: %s}
                spec: {size: 1, version: 3.6.18, %s}
                """.formatted(name, spec));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                SAFE + ", disruptionBudget: {enabled: false} | evict all members",
                DURABLE + ", authentication: {enabled: true}, tls: {clients: Disabled} | plain text",
                DURABLE + ", userSecret: root, tls: {clients: Optional} | plain text",
                DURABLE + ", tls: {clients: Required, requireClientCertificate: false} | any client",
                DURABLE
                        + ", tls: {clients: Required, requireClientCertificate: false}, authentication: {enabled: false} | any client"
            })
    void anUnsafeSettingIsAcceptedWithOneWarning(String spec, String warning) throws Exception {
        assertThat(kubectl("apply --dry-run=server -f", cluster("unsafe", spec)).successful())
                .containsOnlyOnce("Warning")
                .contains(warning);
    }

    @Test
    void theShortestManifestAndTheStatedWaysOutGetNoWarning() throws Exception {
        Path stated = cluster(
                "stated",
                "tls: {clients: Disabled}, storage: {emptyDir: {}}, options: {autoCompactionMode: periodic, autoCompactionRetention: '0'}");
        assertThat(kubectl("apply --dry-run=server -f deploy/example.yaml -f", stated)
                        .successful())
                .doesNotContain("Warning");
    }

    @Test
    void theNamespaceOfTheManifestTakesAClusterOnlyAfterFollowingTheAdvice() throws Exception {
        String create = "-netcd-operator create --dry-run=server -f deploy/example.yaml";
        String refusal = kubectl(create).output();
        assertThat(refusal).contains("deletes this namespace with all data");

        kubectl(refusal.split("kubectl ", 2)[1].strip()).successful();
        // the API server reads namespaces from a cache
        Await.within(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(kubectl(create).output()).contains("created"));
    }

    @Test
    void theProductionExampleAndPasswordsOverTlsGetNoWarning() throws Exception {
        Path passwords = cluster(
                "passwords",
                DURABLE
                        + ", tls: {clients: Required, requireClientCertificate: false}, authentication: {enabled: true}");
        assertThat(kubectl("apply --dry-run=server -f deploy/production.yaml -f", passwords)
                        .successful())
                .doesNotContain("Warning");
    }

    @Test
    void anEditWarnsOnlyIfItChangesTheSpec() throws Exception {
        kubectl("create -f", cluster("edited", NO_BUDGET)).successful();
        assertThat(kubectl("label etcd/edited team=a").successful()).doesNotContain("Warning");
        assertThat(kubectl("patch etcd/edited --type=merge", "--patch=spec: {size: 3}")
                        .successful())
                .contains("evict all members");
        assertThat(kubectl("delete etcd/edited").successful()).doesNotContain("Warning");
    }

    @Test
    void aDeletionWarnsOfLostVolumesAndCannotOvertakeTheirRetention() throws Exception {
        String delete = "delete etcd/kept --dry-run=server";
        String report = "patch etcd/kept --subresource=status --type=merge";
        kubectl("create -f", cluster("kept", SAFE)).successful();
        assertThat(kubectl(delete).successful()).contains("this deletes the volumes of kept");

        kubectl("patch etcd/kept --type=merge", RETAIN).successful();
        assertThat(kubectl(delete).output()).contains("Forbidden", "--cascade=orphan");
        assertThat(kubectl(delete, "--cascade=orphan").successful()).doesNotContain("Warning");

        kubectl(report, "--patch=status: {observedGeneration: 2}").successful();
        assertThat(kubectl(delete).successful()).doesNotContain("Warning");

        String condition =
                "--patch=status: {conditions: [{type: VolumesRetained, status: 'False', reason: Any, message: any,"
                        + " lastTransitionTime: '2030-01-01T00:00:00Z'}]}";
        kubectl(report, condition).successful();
        assertThat(kubectl(delete).output()).contains("Forbidden");
        kubectl(report, condition.replace("Any", "ClaimTerminating")).successful();
        kubectl(delete).successful();
        kubectl(report, condition.replace("False", "True")).successful();
        kubectl("patch etcd/kept --type=merge", "--patch=spec: {size: 3}").successful();
        kubectl("delete etcd/kept").successful();
    }

    @Test
    void aDeletionCannotOvertakeTheRemovalOfTheWholeStorage() throws Exception {
        kubectl("create -f", cluster("reverted", SAFE)).successful();
        kubectl("annotate etcd/reverted etcd.database.coreos.com/cluster-id=1a").successful();
        kubectl("patch etcd/reverted --type=merge", "--patch=spec: {storage: null}")
                .successful();
        assertThat(kubectl("delete etcd/reverted").output()).contains("has not applied the retention");
    }

    /** Creates a namespace with the cluster db and two of its Secrets. */
    private static void createWithSecrets(String namespace) throws Exception {
        kubectl("create namespace", namespace).successful();
        String uid = kubectl("create -ojsonpath={.metadata.uid} -n", namespace, "-f", cluster("db", SAFE))
                .successful();
        String secret = """
                apiVersion: v1
                kind: Secret
                metadata:
                  name: db-ca
                  labels: {app: etcd, etcd_cluster: db, etcd.database.coreos.com/cluster-uid: "%1$s"}
                  ownerReferences: [{apiVersion: etcd.database.coreos.com/v1, kind: EtcdCluster, name: db, uid: "%1$s"}]
                ---
                """.formatted(uid);
        Path secrets = Files.writeString(folder.resolve("secrets.yaml"), secret + secret.replace("db-ca", "db-client"));
        kubectl("create -n", namespace, "-f", secrets).successful();
    }

    @Test
    void aUserDeletesTheCaOfAClusterOnlyAfterFollowingTheAdvice() throws Exception {
        createWithSecrets("lifted");
        kubectl("-nlifted delete secret db-client").successful();
        assertThat(kubectl("delete --raw /api/v1/namespaces/lifted/secrets").output())
                .contains("the key of an etcd cluster's CA");
        String refusal = kubectl("-nlifted delete secret db-ca").output();
        assertThat(refusal).contains("Forbidden");

        kubectl(refusal.split("kubectl ", 2)[1].strip()).successful();
        kubectl("-nlifted delete secret db-ca").successful();
    }

    @Test
    void theCaThatAClusterHasLeftBehindIsDeletedWithAWarning() throws Exception {
        createWithSecrets("left");
        kubectl("-nleft patch secret db-ca --type=merge", "--patch=metadata: {ownerReferences: null}")
                .successful();
        assertThat(kubectl("-nleft delete secret -l app=etcd,etcd_cluster=db").successful())
                .contains("this deletes the CA");
    }

    @Test
    void kubernetesDeletesTheCaWithItsClusterAndEverythingWithItsNamespace() throws Exception {
        createWithSecrets("collected");
        createWithSecrets("ended");
        kubectl("-nended patch etcd/db --type=merge", RETAIN).successful();
        var controllers = Servers.controllerManager(folder.resolve("kubeconfig"), "garbagecollector,namespace")
                .start();
        try (controllers) {
            kubectl("-ncollected delete etcd/db").successful();
            kubectl("delete namespace ended --timeout=3m").successful();
            kubectl("-ncollected wait secret/db-ca --for=delete --timeout=3m").successful();
        }
    }
}
