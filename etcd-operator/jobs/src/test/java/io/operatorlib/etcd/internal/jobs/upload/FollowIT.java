package io.operatorlib.etcd.internal.jobs.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import io.operatorlib.etcd.EtcdOperator;
import io.operatorlib.etcd.internal.jobs.snapshot.EtcdServer;
import io.operatorlib.etcd.internal.jobs.snapshot.Run;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.TestKey;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Servers;
import testsupport.Slow;

/** {@code snapshot follow} on real etcd. What it stores goes through {@code snapshot replay} and etcdutl into another etcd. */
final class FollowIT {
    @TempDir
    Path work;

    private final List<String> options = new ArrayList<>(List.of("--cluster=shop/db"));
    private final Map<String, String> environment = new HashMap<>();
    private final Random random = new Random(1);

    private String store() {
        return "file://" + work.resolve("store");
    }

    private String[] arguments(String... first) {
        return Stream.concat(Stream.of(first), options.stream()).toArray(String[]::new);
    }

    private RunningUploader follow(String endpoint) {
        return new RunningUploader(
                List.of(arguments("follow", "--endpoints=" + endpoint, "--target=" + store())), environment);
    }

    private int countSnapshots() {
        return Run.snapshot(arguments("list", "--target=" + store()))
                .result()
                .getAsJsonArray("snapshots")
                .size();
    }

    private Run replay(Object to) {
        return Run.snapshot(
                arguments("replay", "--from=" + store(), "--to=" + to, "--into=" + work.resolve("replayed.db")));
    }

    private EtcdServer restoreLatest() throws IOException {
        assertThat(replay("latest").reason()).startsWith("success");
        String host = Loopback.host();
        String peer = "http://" + host + ":2380";
        Command.of(Programs.etcd(6).resolve("etcdutl"), "snapshot", "restore", work.resolve("replayed.db"))
                .with(
                        "--data-dir=" + work.resolve(host),
                        "--initial-cluster=default=" + peer,
                        "--initial-advertise-peer-urls=" + peer)
                .run()
                .successful();
        return EtcdServer.launch(Programs.etcd(6), work, host);
    }

    private EtcdServer startEtcd(String... flags) throws IOException {
        return EtcdServer.start(Programs.etcd(6), work, Loopback.host(), flags);
    }

    private static String etcdctl(EtcdServer etcd, Object... words) {
        return Command.of(
                        Programs.etcdctl(),
                        "--endpoints=" + etcd.url(),
                        "--dial-timeout=60s",
                        "--command-timeout=60s",
                        words)
                .separateErrors()
                .run()
                .successful();
    }

    /** Compares all keys, with their values, revisions and leases. */
    private void assertRestores(EtcdServer original) throws IOException {
        Function<EtcdServer, JsonArray> keys =
                etcd -> JsonParser.parseString(etcdctl(etcd, "get", "", "--prefix", "-wjson"))
                        .getAsJsonObject()
                        .getAsJsonArray("kvs");
        try (var restored = restoreLatest()) {
            assertThat(keys.apply(restored)).isNotEmpty().isEqualTo(keys.apply(original));
        }
    }

    private long change(EtcdServer etcd) {
        return IntStream.range(0, 20)
                .mapToLong(_ -> etcd.change(random, 300))
                .max()
                .orElseThrow();
    }

    @Test
    void overlappingUploadersLeaveOneProvenChain() throws IOException {
        try (var etcd = startEtcd()) {
            try (var first = follow(etcd.url())) {
                first.awaitStored(1);
                first.awaitStored(etcd.put("compared", "by the next uploader"));
                change(etcd);
                try (var second = follow(etcd.url())) {
                    second.awaitReceived(change(etcd));
                    second.awaitStored(change(etcd));
                }
                first.awaitStored(change(etcd));
            }

            assertThat(etcd.revision()).as("only the test has written").isEqualTo(3 + 80);
            assertThat(countSnapshots()).isOne();
            assertThat(replay("latest").number("provenRevision")).isGreaterThan(2);
            assertRestores(etcd);
        }
    }

    @Test
    void aCompactionPastTheUploaderLeavesAGapAndCausesASnapshot() throws IOException {
        try (var etcd = startEtcd()) {
            long before;
            try (var uploader = follow(etcd.url())) {
                uploader.awaitStored(1);
                before = uploader.awaitReceived(change(etcd)).receivedRevision();
            }
            etcd.compact(change(etcd), true);
            try (var uploader = follow(etcd.url())) {
                uploader.awaitStored(etcd.revision());
                uploader.awaitReceived(change(etcd));
            }

            assertThat(countSnapshots()).isEqualTo(2);
            assertThat(replay(before).reason()).startsWith("success");
            assertThat(replay(before + 1).reason()).isEqualTo("TargetUnavailable");
            assertRestores(etcd);
        }
    }

    @Test
    void aDataFolderThatWasSetBackBeginsANewChain() throws IOException {
        String host = Loopback.host();
        EtcdServer.start(Programs.etcd(6), work, host).close();
        Command.of("cp", "-a", work.resolve(host), work.resolve("copy")).run().successful();
        try (var etcd = EtcdServer.launch(Programs.etcd(6), work, host);
                var uploader = follow(etcd.url())) {
            uploader.awaitStored(etcd.revision());
            uploader.awaitReceived(change(etcd));
        }
        Files.move(work.resolve(host), work.resolve("abandoned"));
        Files.move(work.resolve("copy"), work.resolve(host));
        try (var etcd = EtcdServer.launch(Programs.etcd(6), work, host)) {
            change(etcd);
            long passed = change(etcd);
            try (var uploader = follow(etcd.url())) {
                uploader.awaitStored(passed);
                uploader.awaitReceived(change(etcd));
            }
            assertThat(countSnapshots()).isEqualTo(2);
            assertRestores(etcd);
        }
    }

    @Test
    void newUsersAreRestoredAndExpiredTokensReplaced() throws IOException {
        environment.put("ETCDCTL_USER", "root:secret");
        String root = "--user=root:secret";
        try (var etcd = startEtcd("--auth-token-ttl=3", "--bcrypt-cost=4")) {
            try (var uploader = follow(etcd.url())) {
                uploader.awaitStored(1);
                etcd.requirePassword("secret");
                uploader.await(_ -> countSnapshots() > 1);
                etcdctl(etcd, root, "user", "add", "anna", "--no-password");
                uploader.await(_ -> replay("latest").exitCode() == 0
                        && read(work.resolve("replayed.db")).contains("anna"));
                etcdctl(etcd, root, "put", "last", "value");
                uploader.awaitReceived(3);
            }

            try (var restored = restoreLatest()) {
                assertThat(restored.count("last", "root", "secret")).isOne();
                assertThat(etcdctl(restored, root, "user", "list")).contains("anna");
            }
        }
    }

    @Test
    void aChangedPasswordIsUsedWithoutARestart() throws IOException {
        Files.writeString(work.resolve("username"), "root");
        Files.writeString(work.resolve("password"), "secret");
        environment.put("USER_SECRET_DIR", work.toString());
        try (var etcd = startEtcd("--bcrypt-cost=4")) {
            etcd.requirePassword("secret");
            try (var uploader = follow(etcd.url())) {
                uploader.awaitStored(1);
                etcd.changePassword("secret", "other");
                uploader.await(report -> "EtcdCredentials".equals(report.reason()));
                etcdctl(etcd, "--user=root:other", "put", "last", "value");

                Files.writeString(work.resolve("password"), "other");
                uploader.awaitReceived(3);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    void theWatchMovesOnWhenItsMemberDiesOrHangs(String signal) throws IOException {
        var hosts = List.of(Loopback.host(), Loopback.host(), Loopback.host());
        String members =
                hosts.stream().map(host -> host + "=http://" + host + ":2380").collect(Collectors.joining(","));
        IntFunction<String[]> flags = index -> new String[] {
            "--name=" + hosts.get(index),
            "--initial-cluster=" + members,
            "--initial-cluster-token=three",
            "--election-timeout=2000"
        };
        // the other two elect the leader, so that the test's own writes go on
        try (var other = EtcdServer.launch(Programs.etcd(6), work, hosts.get(1), flags.apply(1));
                var etcd = EtcdServer.start(Programs.etcd(6), work, hosts.get(2), flags.apply(2));
                var watched = Servers.etcd(
                                Programs.etcd(6).resolve("etcd"), "watched", hosts.get(0), work.resolve("watched"))
                        .with(List.of(flags.apply(0)))
                        .start()) {
            try (var uploader = follow("http://" + hosts.get(0) + ":2379")) {
                uploader.awaitStored(1);
                change(etcd);
                Command.signal(signal, watched.process().pid());
                var lost = Instant.now();
                uploader.awaitReceived(change(etcd));

                assertThat(Instant.now())
                        .as("before gRPC's keep-alive would notice")
                        .isBefore(lost.plusSeconds(30));
            }
            assertThat(countSnapshots()).isOne();
            assertRestores(other);
        }
    }

    @Test
    void theRecoveryFromNospaceIsNeitherBlockedNorAGap() throws IOException {
        try (var etcd = startEtcd("--quota-backend-bytes=8000000")) {
            try (var uploader = follow(etcd.url())) {
                uploader.awaitStored(1);
                assertThatThrownBy(() -> IntStream.range(0, 1000).forEach(_ -> etcd.put("large", "x".repeat(500_000))))
                        .hasMessageContaining("database space exceeded");
                long deleted = etcd.delete("large");

                assertThat(uploader.awaitStored(deleted).reason()).isNull();
                etcd.compact(deleted, true);
                etcdctl(etcd, "defrag");
                etcdctl(etcd, "alarm", "disarm");
                uploader.awaitReceived(change(etcd));
            }
            assertThat(countSnapshots()).isOne();
            assertRestores(etcd);
        }
    }

    @Test
    void aBacklogAboveTheLimitOfOneResponseArrivesInFragments() throws IOException {
        try (var etcd = startEtcd()) {
            try (var uploader = follow(etcd.url())) {
                uploader.awaitStored(1);
                uploader.awaitReceived(etcd.put("compared", "by the next uploader"));
            }
            IntStream.range(0, 5).forEach(count -> etcd.put("long" + count + "x".repeat(1_000_000), ""));
            IntStream.range(0, 25).forEach(_ -> etcd.put("long", "x".repeat(1_000_000)));
            etcdctl(etcd, "del", "long", "--prefix"); // one revision of 5 MB
            try (var uploader = follow(etcd.url())) {
                uploader.awaitReceived(etcd.revision());
            }

            assertThat(countSnapshots()).isOne();
            assertRestores(etcd);
        }
    }

    @Test
    @Slow
    void aLargeDeletionCostsEtcdLittle() throws IOException {
        // etcd gives a request five seconds and two election timeouts, too little for this deletion on a busy machine
        try (var etcd = startEtcd("--max-txn-ops=10000", "--election-timeout=5000")) {
            IntStream.range(0, 15).forEach(count -> etcd.putMany(count * 10_000, 10_000));
            try (var uploader = follow(etcd.url())) {
                uploader.awaitStored(1);
                double before = readCpuSeconds(etcd);
                etcdctl(etcd, "del", "k", "--prefix");
                uploader.awaitReceived(etcd.revision());

                assertThat(readCpuSeconds(etcd) - before).isLessThan(10);
            }
            assertThat(countSnapshots()).isOne();
            assertRestores(etcd);
        }
    }

    private static double readCpuSeconds(EtcdServer etcd) throws IOException {
        try (var in = URI.create(etcd.url() + "/metrics").toURL().openStream()) {
            return Double.parseDouble(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("(?s).*\nprocess_cpu_seconds_total (\\S+).*", "$1"));
        }
    }

    @Test
    void anEtcdThatCannotShowChangesOfUsersIsReported() throws IOException {
        try (var etcd = EtcdServer.start(Programs.etcd(4), work);
                var uploader = follow(etcd.url())) {
            assertThat(uploader.await(report -> report.clusterId() != null && report.reason() != null)
                            .message())
                    .contains("etcd 3.5");
        }
    }

    @Test
    void sigtermStoresTheLastChangesAndTheStoreSeesNoPlainText() throws IOException {
        options.add("--keys=" + TestKey.mount(work, TestKey.generate()));
        try (var etcd = startEtcd()) {
            etcd.put("confidential-1", "confidential");
            try (var uploader = Command.java(EtcdOperator.class)
                    .with("snapshot", arguments("follow", "--endpoints=" + etcd.url(), "--target=" + store()))
                    .start()) {
                uploader.await(() -> uploader.output().contains("stored a snapshot"));
                long last = etcd.put("confidential-2", "confidential");
                Command.signal("TERM", uploader.process().pid());

                assertThat(uploader.awaitExit().output())
                        .contains("\"receivedRevision\":" + last)
                        .doesNotContain("confidential");
            }
            try (var files = Files.walk(work.resolve("store"))) {
                assertThat(files.filter(Files::isRegularFile))
                        .anyMatch(file -> file.toString().endsWith(".seg.age"))
                        .noneMatch(file -> read(file).contains("confidential"));
            }
            assertRestores(etcd);
        }
    }

    @Test
    void aRenewedCertificateIsUsedWithoutARestart() throws IOException {
        String host = Loopback.host();
        var start = Instant.now().minus(Duration.ofDays(2));
        var authority = Certificate.authority("ca", start, Duration.ofDays(9));
        save("ca", authority);
        save("server", authority.issue("server", List.of(host), start, Duration.ofDays(5)));
        save("client", authority.issue("expired", List.of(host), start, Duration.ofDays(1)));
        Map.of("ETCDCTL_CACERT", "ca.crt", "ETCDCTL_CERT", "client.crt", "ETCDCTL_KEY", "client.key")
                .forEach(
                        (name, file) -> environment.put(name, work.resolve(file).toString()));
        String secure = "https://" + host + ":2381";
        try (var etcd = EtcdServer.start(
                        Programs.etcd(6),
                        work,
                        host,
                        "--listen-client-urls=http://" + host + ":2379," + secure,
                        "--advertise-client-urls=" + secure,
                        "--cert-file=" + work.resolve("server.crt"),
                        "--key-file=" + work.resolve("server.key"),
                        "--trusted-ca-file=" + work.resolve("ca.crt"),
                        "--client-cert-auth");
                var uploader = follow(secure)) {
            assertThat(uploader.await(report -> report.reason() != null).storedRevision())
                    .isZero();

            save("client", authority.issue("renewed", List.of(host), start, Duration.ofDays(5)));

            uploader.awaitStored(1);
            assertThat(uploader.awaitReceived(change(etcd)).reason()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--port=70000", "--keep=0", "--compression=rar"})
    void aWrongOptionEndsTheProgramAtOnce(String option) {
        var run = Run.snapshot(
                arguments("follow", "--endpoints=http://" + Loopback.host(), "--target=" + store(), option));

        assertThat(run.reason()).isEqualTo("BadArgument");
    }

    private void save(String name, Certificate certificate) throws IOException {
        Files.writeString(work.resolve(name + ".crt"), certificate.chain());
        Files.writeString(work.resolve(name + ".key"), certificate.key());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
