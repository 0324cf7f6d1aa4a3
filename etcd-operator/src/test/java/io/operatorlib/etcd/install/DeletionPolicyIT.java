package io.operatorlib.etcd.install;

import static io.operatorlib.etcd.install.Manifests.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.takeback.DeletionProtection;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.ChildProcess;
import testsupport.Programs;
import testsupport.Releases;

/** The admission policy for {@code spec.deletionProtection}, and the list of left claims, on a real kube-apiserver without an operator. */
@Timeout(600)
final class DeletionPolicyIT {
    private static final String CLUSTER = """
            {apiVersion: etcd.database.coreos.com/v1, kind: EtcdCluster, metadata: {name: %s},
             spec: {size: 1, version: 3.6.18%s}}
            ---
            """;

    private static final String CLAIM = """
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s-data, labels: {%s}},
             spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            ---
            """;

    @Test
    void aProtectedClusterIsNotDeletedInAnyWayUntilTheAdviceIsFollowedOrItsNamespaceOrCrdGoes(@TempDir Path folder)
            throws Exception {
        Path kubectl = Programs.kubernetes().resolve("kubectl");
        String on = ", deletionProtection: true";
        Path clusters = Files.writeString(
                folder.resolve("clusters.yaml"),
                CLUSTER.formatted("db", on) + CLUSTER.formatted("other", on) + CLUSTER.formatted("plain", ""));
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            String at = "--kubeconfig=" + Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            run(kubectl, at, "create", "-fdeploy/chart/crds/etcdclusters.yaml", "-fdeploy/deletion-policy.yaml")
                    .successful();
            run(kubectl, at, "create", "namespace", "shop").successful();
            run(kubectl, at, "wait", "crd", "--all", "--for=condition=Established", "--timeout=5m")
                    .successful();
            run(kubectl, at, "-nshop", "create", "-f", clusters).successful();
            until("Forbidden", kubectl, at, "-nshop", "delete", "etcdcluster/db", "--dry-run=server");

            assertOlderCrdsAreRefused(kubectl, at);

            String refusal = "";
            for (String cascade : List.of("background", "foreground", "orphan")) {
                refusal = run(kubectl, at, "-nshop", "delete", "etcdcluster/db", "--wait=false", "--cascade=" + cascade)
                        .output();
                assertThat(refusal).contains("spec.deletionProtection is true");
            }
            createClaims(kubectl, at, folder);
            assertThat(listLeftClaims(kubectl, at).successful()).doesNotContain("-data");
            run(kubectl, at, "-nshop", "delete", "etcdcluster/plain").successful();
            assertThat(listLeftClaims(kubectl, at).successful())
                    .containsPattern("shop +plain-data .* plain")
                    .doesNotContain("db-data", "foreign-data");
            followAdvice(refusal, kubectl, at);
            run(kubectl, at, "-nshop", "delete", "etcdcluster/db").successful();

            assertAnOmissionEndsNoProtection(kubectl, at, folder);

            run(kubectl, at, "delete", "namespace", "shop", "--wait=false").successful();
            until("deleted", kubectl, at, "-nshop", "delete", "etcdcluster/other");

            run(kubectl, at, "-ndefault", "create", "-f", clusters).successful();
            run(kubectl, at, "delete", "crd", "--all", "--timeout=1m").successful();
            assertThat(listLeftClaims(kubectl, at).output())
                    .as("no claim counts as left if the clusters cannot be read")
                    .doesNotContain("-data");
        }
    }

    private static void followAdvice(String refusal, Path kubectl, String at) throws Exception {
        String advice = refusal.substring(refusal.indexOf("kubectl") + "kubectl".length())
                .strip();
        run(Path.of("sh"), "-c", kubectl + " " + at + " " + advice).successful();
    }

    /** The patches store what an operator leaves: the finalizer, and the condition, which also outlasts a replace. */
    private static void assertAnOmissionEndsNoProtection(Path kubectl, String at, Path folder) throws Exception {
        Path omitted = Files.writeString(folder.resolve("omitted.yaml"), CLUSTER.formatted("kept", ""));
        String cluster = "etcdcluster/kept";
        String finalizer = "-p={\"metadata\":{\"finalizers\":[\"" + DeletionProtection.FINALIZER + "\"]}}";
        String condition = """
                -p={"status":{"conditions":[{"type":"DeletionProtected","status":"True","reason":"DataOutlivesDeletion",
                "message":"","lastTransitionTime":"2030-12-24T02:30:00Z"}]}}""";
        String removed = "spec.deletionProtection was removed";
        run(kubectl, at, "-nshop", "create", "-f", omitted).successful();
        run(kubectl, at, "-nshop", "patch", cluster, "--type=merge", finalizer).successful();
        assertThat(run(kubectl, at, "-nshop", "delete", cluster, "--wait=false").output())
                .contains(removed);

        run(kubectl, at, "-nshop", "patch", cluster, "--type=merge", "--subresource=status", condition)
                .successful();
        run(kubectl, at, "-nshop", "replace", "-f", omitted).successful();
        String refusal =
                run(kubectl, at, "-nshop", "delete", cluster, "--wait=false").output();
        assertThat(refusal).contains(removed);

        followAdvice(refusal, kubectl, at);
        run(kubectl, at, "-nshop", "delete", cluster).successful();
    }

    /** A claim for each of two clusters, and one of another application. */
    private static void createClaims(Path kubectl, String at, Path folder) throws Exception {
        var claims = new StringBuilder(CLAIM.formatted("foreign", "app: etcd"));
        for (String name : List.of("db", "plain")) {
            String uid = run(kubectl, at, "-nshop", "get", "etcdcluster", name, "-ojsonpath={.metadata.uid}")
                    .successful()
                    .strip();
            claims.append(CLAIM.formatted(name, Labels.CLUSTER + ": " + name + ", " + Labels.CLUSTER_UID + ": " + uid));
        }
        run(kubectl, at, "-nshop", "create", "-f", Files.writeString(folder.resolve("claims.yaml"), claims))
                .successful();
    }

    /** Runs the command of the manual. */
    private static ChildProcess listLeftClaims(Path kubectl, String at) throws Exception {
        String page = Files.readString(Checkout.file("docs/etcd-operator/delete-and-take-back.md"));
        String command = page.substring(page.indexOf("## Find the claims")).split("```(sh)?\n", -1)[1];
        return run(Path.of("sh"), "-c", command.replace("kubectl ", kubectl + " " + at + " "));
    }

    private static void assertOlderCrdsAreRefused(Path kubectl, String at) throws Exception {
        String refusal = "the installed CRD is newer";
        String revision = "operatorlib.io/schema-revision";
        until(refusal, kubectl, at, "annotate", "crd", "--all", revision + "-", "--dry-run=server");
        run(kubectl, at, "annotate", "crd", "--all", "--overwrite", revision + "=1000")
                .successful();
        run(kubectl, at, "label", "crd", "--all", "team=storage").successful();
        for (Path checkout : List.of(Checkout.ROOT, Releases.last().checkout())) {
            Path crd = checkout.resolve("etcd-operator/deploy/chart/crds/etcdclusters.yaml");
            assertThat(run(kubectl, at, "apply", "--server-side", "--force-conflicts", "-f", crd)
                            .output())
                    .contains(refusal);
        }
    }

    /** The API server reads policies and namespaces from caches. */
    private static void until(String printed, Path program, Object... arguments) {
        Await.within(Duration.ofMinutes(5))
                .untilAsserted(
                        () -> assertThat(run(program, arguments).output()).contains(printed));
    }
}
