package io.operatorlib.kubectl.internal.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.io.Doc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {
    private final FakeHost host = new FakeHost();

    @TempDir
    Path folder;

    private String report() throws IOException {
        var file = folder.resolve("report.zip");
        assertThat(KubectlEtcd.run(host, List.of("report", "--file", file.toString())))
                .isZero();
        var all = new StringBuilder();
        try (var zip = new ZipInputStream(Files.newInputStream(file))) {
            while (zip.getNextEntry() != null) {
                all.append(new String(zip.readAllBytes(), UTF_8));
            }
        }
        return all.toString();
    }

    @Test
    void aKeyOfAgeThatWasPastedIntoASpecIsNotInTheArchive() throws IOException {
        host.set("etcdbackups/nightly", "spec.store.path", "AGE-SECRET-KEY-1" + "LEAK".repeat(14));
        assertThat(report()).contains("nightly").doesNotContain("LEAK");
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void noSecretIsInTheArchiveWhereverItWasWritten() throws IOException {
        host.add("secrets/root", "{data: {password: '%s'}}".formatted(encode("LEAK \"1\"\n")));
        host.add(
                "secrets/s3",
                "{data: {credentials: '%s'}}".formatted(encode("[default]\naws_secret_access_key = LEAK/s3\n")));
        host.set(
                "etcdbackups/nightly",
                "spec.store",
                Map.of(
                        "secret",
                        "s3",
                        "proxy",
                        "http://me:LEAK2@proxy.example",
                        "endpoint",
                        "https://s.example/?sig=LEAK3"));
        host.set(FakeHost.CLUSTER, "spec.userSecret", "root");
        host.set(
                FakeHost.CLUSTER,
                "metadata.annotations",
                Map.of(
                        "note",
                        "LEAK4",
                        "kubectl.kubernetes.io/last-applied-configuration",
                        "{env: [{name: A, value: LEAK-earlier}]}"));
        var sidecar = Doc.parse(
                "{name: side, env: [{name: A, value: LEAK-env}, {name: B, value: LEAK}], args: ['--x=LEAK-arg']}");
        host.set(FakeHost.CLUSTER, "spec.pod.template.spec.containers", List.of(sidecar));
        host.set("pods/db-a", "spec.containers", List.of(sidecar));
        host.add("configmaps/db-latch", "{metadata: {labels: {etcd_cluster: db}}, data: {template: LEAK5}}");
        host.add("events/e", "{involvedObject: {uid: db}, message: 'an Event with LEAK-env'}");
        host.report(FakeHost.CLUSTER, "Ready", false, "PodNotRunning", "a condition with LEAK \"1\"");
        host.log = """
                elected leader LEAK "1" LEAK \\"1\\" LEAK+%221%22 LEAK/s3 LEAK-env LEAK-arg LEAK-earlier
                {"msg":"deleted","token":"LEAK.6","password":"a \\" LEAK7"}
                {"request":"key:\\"/LEAK8\\""}
                Authorization: Bearer LEAK9abcdef $2a$10$LEAK
                -----BEGIN EC PRIVATE KEY-----
                LEAK10
                -----END EC PRIVATE KEY-----
                """ + encode("LEAK \"1\"\n");

        assertThat(report())
                .contains(
                        "elected leader",
                        "an Event with",
                        "a condition with",
                        "proxy.example",
                        "userSecret: root",
                        "db-latch")
                .doesNotContain("LEAK", encode("LEA"));
    }

    @Test
    void logsStayOutIfTheSecretsCannotBeRead() throws IOException {
        host.forbidden = "get (secrets|events)";
        host.log = "LEAK";
        assertThat(report())
                .contains("db-a", "cannot get secrets", "cannot get events")
                .doesNotContain("LEAK");
    }

    @Test
    void anExistingFileStays() throws IOException {
        var file = Files.writeString(folder.resolve("mine"), "mine");
        assertThat(KubectlEtcd.run(host, List.of("report", "--file", file.toString())))
                .isOne();
        assertThat(file).hasContent("mine");
    }

    @Test
    void theLastOutputOfASidecarStaysOutLikeItsLog() throws IOException {
        host.set(
                "pods/db-a",
                "status.containerStatuses",
                List.of(
                        Doc.parse("{name: side, lastState: {terminated: {exitCode: 7}}}")
                                .with("lastState.terminated.message", "starting\nlogin with LEAK failed\n"),
                        Doc.parse("{name: etcd, state: {terminated: {message: 'no space left'}}}")));
        host.report(FakeHost.CLUSTER, "Ready", false, "PodNotRunning", "side: login with LEAK failed");
        assertThat(report()).contains("exitCode: 7", "no space left").doesNotContain("LEAK");
    }
}
