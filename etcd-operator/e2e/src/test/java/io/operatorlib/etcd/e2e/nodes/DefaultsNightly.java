package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.quickstart.OnCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import testsupport.Await;

/** The shortest manifest on three real nodes, under a writer, through the deletions that users make by mistake. */
class DefaultsNightly {
    private static final String IN_SHOP = "-n shop ";
    private static final String CERTIFICATE = IN_SHOP + "get secret db-client -o 'jsonpath={.data.tls\\.crt}'";

    @Test
    void noDeletionLosesAWriteOrTheCertificateAndAStrangerGetsNothing(
            @TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        Path operator = BuildOutput.file("etcd-operator");
        try (var cluster = RealCluster.withOperator(folder)) {
            var admin = cluster.namespace("shop");
            Path manifest = Files.writeString(
                    folder.resolve("db.yaml"), EtcdAdmin.cluster("db", 3, OnCluster.version(operator)));
            cluster.kubectl(IN_SHOP + "apply -f " + manifest);
            awaitServing(admin);
            String certificate = cluster.kubectl(CERTIFICATE);
            try (var writer = LoadWriter.paced("key/", () -> admin.endpoints("db"), admin.connect("db"))) {
                awaitWrites(writer);
                cluster.kubectl(IN_SHOP + "delete pod -l etcd_cluster=db");
                awaitWrites(writer);
                awaitServing(admin);

                cluster.kubectl(IN_SHOP + "delete -f " + manifest);
                Await.until("its pods are gone", () -> admin.pods("db").isEmpty());
                cluster.kubectl(IN_SHOP + "apply -f " + manifest);
                awaitWrites(writer);
                awaitServing(admin);

                cluster.kubectl("delete -f " + operator.resolve("deploy/install.yaml"));
                awaitWrites(writer);
                cluster.install(operator);
                admin.resize("db", 4); // only an operator that works again can do this
                Await.until("a fourth member serves", () -> admin.healthy("db", 4), () -> admin.cluster("db"));
                assertThat(writer.stopAndCountLost()).isZero();
            }
            assertThat(cluster.kubectl(CERTIFICATE)).isEqualTo(certificate);
            assertThatAStrangerGetsNothing(cluster, admin, OnCluster.version(operator));
        }
    }

    private static void assertThatAStrangerGetsNothing(RealCluster cluster, EtcdAdmin admin, String version) {
        assertThat(admin.endpoints("db")).hasSize(4).noneMatch(url -> MemberAccess.reads(url.replace("https", "http")));
        for (String scheme : new String[] {"http", "https"}) {
            var answer = cluster.run(
                    IN_SHOP + "run " + scheme + " --rm -i --restart=Never --image=quay.io/coreos/etcd:v" + version
                            + " --command -- /usr/local/bin/etcdctl --endpoints=" + scheme
                            + "://db-client:2379 --insecure-skip-tls-verify"
                            + " get key/ --prefix --limit=1");
            assertThat(answer.transcript()).contains("deadline exceeded").doesNotContain("key/0");
        }
    }

    private static void awaitServing(EtcdAdmin admin) {
        Await.until("three members serve", () -> admin.healthy("db", 3), () -> admin.cluster("db"));
    }

    private static void awaitWrites(LoadWriter writer) {
        long before = writer.acknowledged();
        Await.until("the application writes", () -> writer.acknowledged() > before + 100);
    }
}
