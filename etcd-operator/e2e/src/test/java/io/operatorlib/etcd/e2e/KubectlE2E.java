package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.KubeApis;
import io.operatorlib.etcd.e2e.histories.ArchivedOperator;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.PortForwards;
import io.operatorlib.quickstart.Voters;
import io.operatorlib.testing.internal.local.Kubectl;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Programs;
import testsupport.Slow;

/** What the documentation tells users to do with kubectl, on a local cluster with real etcd. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
@Slow
class KubectlE2E {
    @Test
    void aMemberIsReachedByPortForwardAndSurvivesAnUninstallOfTheOperator(@TempDir Path folder) throws Exception {
        Path program = Programs.kubectl();
        var programs = BuildOutput.programs();
        String manifest = BuildOutput.manifest(1);
        try (var cluster = ArchivedOperator.startCluster(programs, folder.resolve("cluster"));
                var forwards = new PortForwards(program, cluster.kubeconfig(), "default")) {
            var api = KubeApis.fromKubeconfig(cluster.kubeconfig());
            var admin = new EtcdAdmin(api, "default", forwards);
            admin.apply(manifest);
            Await.until("the operator is ready", admin::operatorReady);
            admin.apply(EtcdAdmin.plainCluster("db", 1, programs.etcdVersion()));
            Await.until("the member is healthy", () -> admin.healthy("db", 1));
            var member = Voters.of(admin, "db").get(0);
            Await.until("it serves through a port-forward", () -> admin.serves(member.name()));

            var outcome = new Kubectl(program, cluster.kubeconfig(), folder).run(uninstall());
            assertThat(outcome.exitCode()).as(outcome.text()).isZero();
            Await.until("the operator is gone", () -> admin.operatorPods() == 0);
            assertThat(admin.serves(member.name())).isTrue();
            assertThat(admin.cluster("db")).isPresent();

            admin.apply(manifest);
            admin.resize("db", 2);
            Await.until("the operator manages the cluster again", () -> admin.healthy("db", 2));
            assertThat(Voters.of(admin, "db")).extracting(EtcdAdmin.Member::id).contains(member.id());
        }
    }

    /** The commands of the section on uninstalling. */
    private static String uninstall() throws Exception {
        String page = Files.readString(BuildOutput.file("docs/etcd-operator/install.md"));
        String section = page.substring(page.indexOf("## Uninstall"));
        return "cd '" + BuildOutput.file(".") + "'\n" + section.split("```(sh)?\n", -1)[1];
    }
}
