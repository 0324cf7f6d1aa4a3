package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Loopback;
import testsupport.Programs;

/** Snapshots of three members of real etcd, of which the command is given one, as by a Service. */
final class MajoritySnapshotIT {
    private static final String VALUE = "the value that one member has wrong";

    @TempDir
    Path folder;

    private final List<String> hosts = List.of(Loopback.host(), Loopback.host(), Loopback.host());
    private final List<EtcdServer> members = new ArrayList<>();

    private EtcdServer launch(String host) throws IOException {
        return EtcdServer.launch(
                Programs.etcd(),
                folder,
                host,
                "--name=" + host,
                "--initial-cluster-token=three",
                "--unsafe-no-fsync=false",
                "--election-timeout=2000",
                "--backend-batch-interval=1m", // so that no test depends on the timer that writes the database
                "--initial-cluster="
                        + hosts.stream()
                                .map(any -> any + "=http://" + any + ":2380")
                                .collect(Collectors.joining(",")));
    }

    @BeforeEach
    void start() throws IOException {
        for (String host : hosts) {
            members.add(launch(host));
        }
        members.get(0).put("key", VALUE);
        members.forEach(EtcdServer::revision);
    }

    @AfterEach
    void stop() {
        members.forEach(EtcdServer::close);
    }

    private Run save(int member) {
        return Run.snapshot(
                "save",
                "--cluster=shop/db",
                "--endpoints=" + members.get(member).url(),
                "--target=file://" + folder);
    }

    @Test
    void aSnapshotIsVerifiedByAMajorityAndStoredWithoutOne() {
        assertThat(save(0).text("verification")).contains("3 of 3 members");

        members.get(2).close();
        var ofTwo = save(0);
        assertThat(ofTwo.verified()).isTrue();
        assertThat(ofTwo.text("verification")).contains("2 of 3 members");

        members.get(1).close();
        var alone = save(0);
        assertThat(alone.exitCode()).isZero();
        assertThat(alone.verified()).isFalse();
        assertThat(alone.text("verification")).contains("1 of 3 members", "no majority");
    }

    @Test
    void theSnapshotIsNotThatOfACorruptMember() throws IOException {
        members.get(0).commit();
        members.get(0).close();
        var database = folder.resolve(hosts.get(0)).resolve("member/snap/db");
        String bytes = Files.readString(database, StandardCharsets.ISO_8859_1);
        assertThat(bytes.contains(VALUE)).as("the database has the value").isTrue();
        Files.writeString(database, bytes.replace(VALUE, VALUE.replace('w', 'W')), StandardCharsets.ISO_8859_1);
        members.set(0, launch(hosts.get(0)));
        assertThat(members.get(0).get("key").getKvs(0).getValue().toStringUtf8())
                .contains("Wrong");

        var saved = save(0);

        assertThat(saved.verified()).as(saved.result().toString()).isTrue();
        assertThat(Files.readString(Path.of(saved.text("key")), StandardCharsets.ISO_8859_1)
                        .contains(VALUE))
                .isTrue();
        assertThat(saved.text("verification"))
                .contains("2 of 3 members", members.get(0).url() + " has other data");
    }
}
