package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.plugin.PluginUser;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.OnCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import testsupport.Await;

/** What {@code kubectl etcd} needs a real kubelet and Job controller for. */
class PluginNightly {
    @Test
    @Timeout(1200)
    void etcdctlRunsWithoutAShellAndTemporaryJobsLeaveNothing(
            @TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        try (var cluster = RealCluster.withOperator(folder)) {
            var admin = cluster.namespace("plugin");
            var user = new PluginUser(
                    List.of(cluster.kubectl().resolveSibling("")), cluster.kubeconfig(), "plugin", folder);
            String version = OnCluster.version(BuildOutput.file("etcd-operator"));
            admin.apply(PluginUser.securedCluster(version));
            admin.apply(EtcdAdmin.plainCluster("open", 1, version) + "  tls: {clients: Required}\n");
            user.awaitHealth(admin, "db", 3);
            user.awaitHealth(admin, "open", 1);

            for (String name : List.of("open", "db")) {
                user.start("ctl " + name + " -- put key", "piped").expect(0);
                assertThat(user.run("ctl " + name + " -- get key")).isEqualTo("key\npiped\n");
                user.start("ctl " + name + " -- get").expect(128);
            }
            assertThat(user.start("ctl db --user-secret shop -- get key")
                            .expect(1)
                            .err())
                    .contains("permission denied");
            String snapshot = user.run("backup db").split(" ")[1];
            assertThat(user.run("snapshots db")).contains(snapshot);
            String member = admin.members("db").get(1).name();
            user.run("defragment db");
            assertThat(user.run("move-leader db " + member)).contains("The leader is " + member);

            Await.until(
                    "the temporary pods are gone",
                    () -> user.kubectl("get jobs,pods -n plugin -o name", "")
                            .expect(0)
                            .out()
                            .lines()
                            .noneMatch(name -> name.contains("-ctl-") || name.contains("-list-")));
        }
    }
}
