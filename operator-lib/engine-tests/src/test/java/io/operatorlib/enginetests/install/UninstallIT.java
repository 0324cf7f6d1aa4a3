package io.operatorlib.enginetests.install;

import static io.operatorlib.enginetests.install.Operators.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Programs;

/** What deleting a generated manifest can take along, on a real kube-apiserver. */
class UninstallIT {
    private static final String REFUSAL = "deletes this namespace with all data";
    private static final String TRY_BESIDE = "-n web create --dry-run=server -f site.yaml";

    private static final String SITE =
            "{apiVersion: demo.operatorlib.io/v2, kind: Website, metadata: {name: a%s}, spec: {pages: []}}";

    @TempDir
    Path folder;

    private ChildProcess kubectl(String words) {
        return Command.of(Programs.kubernetes().resolve("kubectl"), words.split(" "))
                .in(folder)
                .env("KUBECONFIG", folder.resolve("kubeconfig"))
                .env("KUBECACHEDIR", folder.resolve("cache"))
                .run();
    }

    @Test
    void onlyAUserWhoHasAgreedHasAResourceThatTheManifestTakesAlong() throws Exception {
        Files.writeString(folder.resolve("crds.yaml"), PLAIN.crdManifests());
        Files.writeString(folder.resolve("install.yaml"), PLAIN.installManifest());
        Files.writeString(folder.resolve("site.yaml"), SITE.formatted(""));
        Files.writeString(
                folder.resolve("probe.yaml"),
                SITE.formatted(", annotations: {operatorlib.io/conversion-probe: asked}"));
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            kubectl("apply --server-side -f crds.yaml -f install.yaml").successful();
            // the API server loads policies with a delay
            Await.until("it refuses", () -> kubectl(TRY_BESIDE).output().contains(REFUSAL));
            assertThat(kubectl("apply --server-side --field-manager=another -f install.yaml")
                            .output())
                    .contains(
                            "validatingadmissionpolicy.admissionregistration.k8s.io/web-namespace serverside-applied");

            kubectl("-n default create -f site.yaml").successful();
            kubectl("-n web create --dry-run=server -f probe.yaml").successful();
            kubectl("-n web create rolebinding all --clusterrole=cluster-admin --serviceaccount=web:web")
                    .successful();
            Await.until(
                    "the operator itself may create one",
                    () -> kubectl(TRY_BESIDE + " --as=system:serviceaccount:web:web")
                            .output()
                            .contains("created"));

            kubectl(kubectl(TRY_BESIDE).expect(1).split("kubectl ", 2)[1].strip())
                    .successful();
            Await.until("the advice works", () -> kubectl(TRY_BESIDE).output().contains("created"));

            checkNamespacesWithoutTheLabel();
            checkOverlay();

            kubectl("delete --wait=false -f install.yaml").successful();
            assertThat(kubectl("-n default get website a -o jsonpath={.metadata.deletionTimestamp}")
                            .successful())
                    .isEmpty();
        }
    }

    /** A Namespace of an earlier manifest has only the annotations, and one that a user has created has neither. */
    private void checkNamespacesWithoutTheLabel() {
        kubectl("label namespace web operatorlib.io/namespace-of-").successful();
        kubectl("annotate namespace web operatorlib.io/allow-resources-").successful();
        Await.until(
                "it refuses without the label",
                () -> kubectl(TRY_BESIDE).output().contains(REFUSAL));
        kubectl("annotate namespace web kustomize.toolkit.fluxcd.io/prune-").successful();
        Await.until(
                "it spares a user's namespace",
                () -> kubectl(TRY_BESIDE).output().contains("created"));
    }

    private void checkOverlay() throws IOException {
        Files.writeString(folder.resolve("kustomization.yaml"), "resources: [install.yaml]\nnamespace: platform\n");
        kubectl("apply --server-side --force-conflicts -k .").successful();
        String tryMoved = TRY_BESIDE.replace("-n web", "-n platform");
        Await.until(
                "it refuses after the overlay", () -> kubectl(tryMoved).output().contains(REFUSAL));

        kubectl("-n platform create rolebinding all --clusterrole=cluster-admin --serviceaccount=platform:web")
                .successful();
        Await.until(
                "the moved operator may create one",
                () -> kubectl(tryMoved + " --as=system:serviceaccount:platform:web")
                        .output()
                        .contains("created"));

        kubectl(kubectl(tryMoved).expect(1).split("kubectl ", 2)[1].strip()).successful();
        Await.until(
                "the advice names the moved namespace",
                () -> kubectl(tryMoved).output().contains("created"));
    }
}
