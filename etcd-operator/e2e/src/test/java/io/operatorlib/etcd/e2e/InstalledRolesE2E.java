package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.KubeApis;
import io.operatorlib.etcd.e2e.histories.ArchivedOperator;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.quickstart.Demo;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.testing.internal.story.Teller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Slow;

/** The roles of the install manifest grant exactly what the operator needs. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
@Slow
class InstalledRolesE2E {
    private static final Duration STEP_LIMIT = Duration.ofMinutes(2);
    private static final String NO_SUCH_VERSION = "3.6.999";
    private static final Set<String> NOT_NEEDED = Set.of(
            // an Event that is repeated after five minutes
            "patch events",
            // for a rollback: earlier releases write Events only there
            "create events.events.k8s.io",
            "patch events.events.k8s.io",
            // required by an admission plugin that this API server does not have
            "delete services",
            "update etcdclusters/finalizers.etcd.database.coreos.com",
            // for a kind that is only watched
            "get endpoints etcd-operator",
            // for objects that an older operator has left; here there are none of this kind
            "patch etcdrestores.etcd.database.coreos.com",
            "patch customresourcedefinitions/status.apiextensions.k8s.io etcdrestores.etcd.database.coreos.com",
            // for the renewal of a certificate
            "update secrets etcd-operator-webhook");

    private static final String RESTORE =
            "{apiVersion: etcd.database.coreos.com/v1, kind: EtcdRestore, metadata: {name: once}, spec: {}}";

    private final LocalPrograms programs = BuildOutput.programs();
    private final Teller teller = new Teller(System.out, false);

    @Test
    void theShippedRolesAreEnoughAndNoMoreThanEnough(@TempDir Path folder) throws Exception {
        String manifest = Files.readString(programs.operator().resolve("deploy/install.yaml"));
        try (var cluster = ArchivedOperator.startCluster(programs, folder)) {
            var use = cluster.server().roleUse(InstalledRoles.OPERATOR);
            var admin = new EtcdAdmin(KubeApis.fromKubeconfig(cluster.kubeconfig()));
            asCoreosLeftIt(admin);
            new Demo(admin, List.of(programs.etcds().lastKey()), programs.canRestore(), teller).run(manifest);
            onVolumes(admin);
            repeatBootstrap(admin);
            admin.apply(RESTORE);
            teller.step(
                    "all objects are migrated and have their conditions",
                    STEP_LIMIT,
                    () -> use.unused().toString(),
                    () -> NOT_NEEDED.containsAll(InstalledRoles.unused(use)));

            InstalledRoles.assertNoneRefused(use);
            assertThat(InstalledRoles.unused(use))
                    .as("not needed here; RealClusterNightly sees these at work")
                    .containsExactlyInAnyOrderElementsOf(NOT_NEEDED);
        }
    }

    /** Creates two CRDs of the CoreOS operator, without a schema and with an object each; the third one is missing. */
    private static void asCoreosLeftIt(EtcdAdmin admin) {
        admin.apply(coreosDefinition("EtcdCluster", "etcdclusters") + "---\n"
                + coreosDefinition("EtcdBackup", "etcdbackups"));
        Await.until("the CRDs of the CoreOS operator are served", () -> {
            try {
                admin.apply("""
                        apiVersion: etcd.database.coreos.com/v1beta2
                        kind: EtcdCluster
                        metadata: {name: asleep}
                        spec: {size: 3, version: 3.2.13}
                        ---
                        apiVersion: etcd.database.coreos.com/v1beta2
                        kind: EtcdBackup
                        metadata: {name: nightly}
                        spec: {storageType: S3, s3: {path: backups/nightly, awsSecret: aws}}
                        """);
                return true;
            } catch (ApiException | IllegalStateException _) {
                return false;
            }
        });
    }

    private static String coreosDefinition(String kind, String plural) {
        return """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %2$s.etcd.database.coreos.com}
                spec:
                  group: etcd.database.coreos.com
                  names: {kind: %1$s, listKind: %1$sList, plural: %2$s, singular: %3$s}
                  scope: Namespaced
                  versions:
                  - {name: v1beta2, served: true, storage: true,
                     schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                """.formatted(kind, plural, plural.substring(0, plural.length() - 1));
    }

    /** Shrinks and deletes two clusters on volumes, one of which retains them. */
    private void onVolumes(EtcdAdmin admin) throws Exception {
        for (String retention : new String[] {"Delete", "Retain"}) {
            admin.apply(EtcdAdmin.plainCluster(name(retention), 2, programs.etcdVersion())
                    + "  storage: {persistent: {size: 1Gi, retention: " + retention + "}}\n");
        }
        for (String retention : new String[] {"Delete", "Retain"}) {
            String name = name(retention);
            teller.step("two voters of " + name, STEP_LIMIT, () -> "", () -> admin.healthy(name, 2));
            admin.edit(name, "{\"size\":1,\"disruptionBudget\":{\"enabled\":" + retention.equals("Delete") + "}}");
            teller.step("one voter of " + name, STEP_LIMIT, () -> "", () -> admin.healthy(name, 1));
            admin.delete(name);
            teller.step(
                    name + " is gone",
                    STEP_LIMIT,
                    () -> "",
                    () -> admin.pods(name).isEmpty());
        }
    }

    private static String name(String retention) {
        return retention.equals("Delete") ? "deleted" : "retained";
    }

    /** A cluster that cannot start, until its spec is corrected. */
    private void repeatBootstrap(EtcdAdmin admin) throws Exception {
        admin.apply(EtcdAdmin.plainCluster("corrected", 1, NO_SUCH_VERSION));
        teller.step(
                "its pod waits for an image that does not exist",
                STEP_LIMIT,
                () -> "",
                () -> admin.cluster("corrected").orElseThrow().toString().contains("is not known to this cluster"));
        admin.apply(EtcdAdmin.plainCluster("corrected", 1, programs.etcdVersion()));
        teller.step("it has started", STEP_LIMIT, () -> "", () -> admin.healthy("corrected", 1));
    }
}
