package io.operatorlib.etcd.internal.coreos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import testsupport.Checkout;

/** The conversion of manifests for the CoreOS operator. */
class ManifestImportTest {
    @Test
    void aThirdPartyResourceIsConverted() {
        var imported = ManifestImport.of("""
                apiVersion: etcd.coreos.com/v1beta1
                kind: Cluster
                metadata:
                  name: old
                  uid: "1"
                spec:
                  size: 3
                  version: v3.4.23
                  pod:
                    antiAffinity: true
                """);
        assertThat(imported.notes()).isEmpty();
        assertThat(new Yaml().<Map<String, Object>>load(imported.manifests()))
                .isEqualTo(Map.of(
                        "apiVersion",
                        "etcd.database.coreos.com/v1",
                        "kind",
                        "EtcdCluster",
                        "metadata",
                        Map.of("name", "old"),
                        "spec",
                        Map.of(
                                "size",
                                3,
                                "version",
                                "3.4.23",
                                "scheduling",
                                Map.of("antiAffinity", "Required"),
                                "tls",
                                Map.of("clients", "Disabled"),
                                "storage",
                                Map.of("emptyDir", Map.of()),
                                "options",
                                Map.of("autoCompactionMode", "periodic", "autoCompactionRetention", "0"))));
    }

    @Test
    void notesTellWhatCouldNotBeConverted() {
        var imported = ManifestImport.of("""
                apiVersion: etcd.database.coreos.com/v1beta2
                kind: EtcdCluster
                metadata: {name: old}
                spec:
                  TLS: {static: {operatorSecret: client}}
                  pod: {busyboxImage: busybox}
                ---
                apiVersion: etcd.database.coreos.com/v1beta2
                kind: EtcdBackup
                metadata: {name: nightly}
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: etcd-operator}
                """);
        assertThat(imported.manifests())
                .contains("legacy:")
                .contains("operatorSecret: client")
                .contains("kind: EtcdBackup");
        assertThat(imported.notes())
                .hasSize(5)
                .anySatisfy(note -> assertThat(note).contains("EtcdCluster old has no size"))
                .anySatisfy(note -> assertThat(note).contains("etcd 3.2.13").contains("from 3.4.0 on"))
                .anySatisfy(note ->
                        assertThat(note).contains("spec.legacy contains TLS,").contains("does not support"))
                .anySatisfy(note -> assertThat(note).contains("pod.busyboxImage have no effect"))
                .anySatisfy(note -> assertThat(note).contains("Deployment etcd-operator"));
    }

    @Test
    void labelsAndAnnotationsOfPodsHaveFields() {
        var imported = ManifestImport.of("""
                apiVersion: etcd.database.coreos.com/v1beta2
                kind: EtcdCluster
                metadata: {name: old}
                spec: {size: 3, version: 3.4.23, pod: {labels: {team: a}, annotations: {b: c}}}
                """);
        assertThat(imported.notes()).isEmpty();
        Map<String, Map<String, Object>> manifest = new Yaml().load(imported.manifests());
        assertThat(manifest.get("spec"))
                .containsEntry("pod", Map.of("labels", Map.of("team", "a"), "annotations", Map.of("b", "c")))
                .doesNotContainKey("legacy");
    }

    @Test
    void thePageShowsTheCurrentOutput() throws IOException {
        String page = Files.readString(Checkout.file("docs/etcd-operator/migrate-from-coreos.md"));
        var imported = ManifestImport.of("""
                apiVersion: etcd.database.coreos.com/v1beta2
                kind: EtcdCluster
                metadata: {name: example}
                spec: {size: 3, version: "3.2.13"}
                """);
        imported.notes().forEach(note -> assertThat(page).contains("# " + note + "\n"));
        CoreOsMigrationReportTest.LINES.forEach(line -> assertThat(page).contains(line + "\n"));
    }
}
