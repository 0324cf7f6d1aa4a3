package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.backup.BackupResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Command;

/** Snapshots of real etcd with authentication. */
final class UserSnapshotIT {
    @TempDir
    static Path work;

    private static EtcdServer etcd;

    @BeforeAll
    static void startEtcd() throws IOException {
        etcd = EtcdServer.start(work);
        etcd.requirePassword("secret:1");
    }

    @AfterAll
    static void stopEtcd() {
        etcd.close();
    }

    private static Run save(Map<String, String> environment) {
        return Run.snapshot(
                environment, "save", "--cluster=shop/db", "--endpoints=" + etcd.url(), "--target=file://" + work);
    }

    @Test
    void theUserOfTheEnvironmentMayReadAndVerify() {
        var saved = save(Map.of("ETCDCTL_USER", "root", "ETCDCTL_PASSWORD", "secret:1"));
        assertThat(saved.exitCode()).as(saved.result().toString()).isZero();
        assertThat(saved.verified()).isTrue();
        assertThat(save(Map.of("ETCDCTL_USER", "root:secret:1")).verified()).isTrue();
    }

    @Test
    void withoutTheRightUserTheErrorSaysWhatToSet() {
        var wrong = Map.of("ETCDCTL_USER", "root", "ETCDCTL_PASSWORD", "wrong");
        for (var environment : List.of(Map.<String, String>of(), wrong)) {
            var refused = save(environment);
            assertThat(refused.reason()).isEqualTo("EtcdCredentials");
            assertThat(refused.text("message")).contains("ETCDCTL_USER", "spec.userSecret");
        }
    }

    @Test
    void aProcessWithTheVariablesOfAJobGetsTextOutsideAscii(@TempDir Path folder) throws Exception {
        String password = "Schl\u00fcssel-\u00a75";
        var variables = new StringBuilder("ETCDCTL_USER=root ETCDCTL_PASSWORD=" + password);
        BackupResources.program("snapshot", "image", List.of())
                .getEnv()
                .forEach(variable -> variables.append(" " + variable.getName() + "=" + variable.getValue()));
        try (var server = EtcdServer.start(folder)) {
            server.requirePassword(password);
            // through a file, because this process may itself have no such letters
            var script = Files.writeString(
                    folder.resolve("job"),
                    "exec env -i " + variables + " \"$@\" --target=file://" + folder + "/B\u00fccher");

            var saved = Run.inProcess(
                    List.of("sh", script.toString()), "save", "--cluster=shop/db", "--endpoints=" + server.url());

            assertThat(saved.result().toString()).contains("\"verified\":true", "/B\u00fccher/");
            Command.of("sh", "-c", "rm -r B*cher").in(folder).run();
        }
    }
}
