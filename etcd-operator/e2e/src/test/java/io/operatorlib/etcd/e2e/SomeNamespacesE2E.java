package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.KubeApis;
import io.operatorlib.etcd.e2e.histories.ArchivedOperator;
import io.operatorlib.quickstart.BackupAndRestore;
import io.operatorlib.quickstart.EtcdAdmin;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** The operator as the chart installs it for some namespaces, one of which has been deleted since. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(600)
@Slow
class SomeNamespacesE2E {
    @Test
    void itRunsAndBacksUpAClusterWithTheRolesOfOneNamespace(@TempDir Path folder) throws Exception {
        var programs = BuildOutput.programs();
        String version = programs.etcds().lastKey();
        try (var cluster = ArchivedOperator.startCluster(programs, folder)) {
            var use = cluster.server().roleUse(InstalledRoles.OPERATOR);
            var api = KubeApis.fromKubeconfig(cluster.kubeconfig());
            var others = new EtcdAdmin(api);
            others.apply("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
            for (String document : chart().split("(?m)^---\n", -1)) {
                if (document.contains("kind:") && !document.contains("namespace: deleted")) {
                    others.apply(document);
                }
            }
            Await.until("the operator is ready", others::operatorReady);

            var shop = new EtcdAdmin(api, "shop");
            others.apply(EtcdAdmin.plainCluster("db", 1, version));
            shop.apply(EtcdAdmin.plainCluster("db", 1, version) + "  tls: {clients: Optional}\n");
            Await.until("the cluster serves", () -> shop.healthy("db", 1), () -> shop.cluster("db"));
            var backup = new BackupAndRestore(shop, "db", version);
            backup.backUp();
            Await.until("the snapshot is verified", backup::isVerified, backup::progress);

            assertThat(others.pods("db")).isEmpty();
            assertThat(use.forbidden())
                    .isNotEmpty()
                    .allMatch(request -> request.toString().contains("deleted"));
        }
    }

    private static String chart() {
        return Command.of(Programs.helm(), "template", Checkout.file("etcd-operator/deploy/chart"))
                .with("--namespace=etcd-operator", "--include-crds")
                .with("--set=createNamespace=true,replicas=1,watchNamespaces={deleted,shop}")
                .inheritErrors()
                .run()
                .successful();
    }
}
