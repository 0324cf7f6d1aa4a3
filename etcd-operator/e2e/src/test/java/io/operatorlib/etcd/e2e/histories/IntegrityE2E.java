package io.operatorlib.etcd.e2e.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.MemberAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Await;
import testsupport.Slow;

/**
 * Corrupt members and changes of the storage on real etcd. {@code -Doperatorlib.integrity.all=true} changes a byte on each version,
 * and changes the storage of three members instead of one.
 */
@ExtendWith(Installation.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
final class IntegrityE2E {
    private static final boolean ALL = Boolean.getBoolean("operatorlib.integrity.all");
    private static final Site.Security PLAIN = new Site.Security(false, false);
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    private final Installation installation;
    private final Site site;

    IntegrityE2E(Installation installation) {
        this.installation = installation;
        this.site = installation.site("integrity-" + NAMESPACES.incrementAndGet());
    }

    @AfterEach
    void close() {
        site.admin.close();
    }

    /** @param alarm whether etcd checks, too, and so refuses all writes until its alarm is cleared */
    record Damage(int minor, boolean leader, boolean alarm) {}

    static Stream<Damage> damages() {
        return Stream.of(
                        new Damage(6, true, true),
                        new Damage(5, true, true),
                        new Damage(7, true, false),
                        new Damage(5, false, false),
                        new Damage(6, false, false),
                        new Damage(7, false, true))
                .limit(ALL ? Long.MAX_VALUE : 1);
    }

    @ParameterizedTest
    @MethodSource("damages")
    @Slow
    void aMemberWithOneChangedByteIsReplaced(Damage damage) throws InterruptedException {
        // with the alarm, only that makes a comparison due
        create(
                3,
                damage.minor(),
                damage.alarm() ? ", flags: {corrupt-check-time: 2s}" : "",
                damage.alarm() ? "" : ", maintenance: {corruptionCheck: {intervalSeconds: 5}}");
        String leader = Json.text(site.get("EtcdCluster", "db"), "status", "leader");
        var before = site.members();
        String corrupt = before.stream()
                .filter(name -> name.equals(leader) == damage.leader())
                .findFirst()
                .orElseThrow();
        try (var writer = writer()) {
            String value = DatabaseFile.of(corrupt).changeAByte(site, PLAIN, "changed");
            long began = System.nanoTime();
            site.awaitReplaced(corrupt, 3, PLAIN);
            System.out.println(damage + ": replaced after " + (System.nanoTime() - began) / 1_000_000 + " ms");
            losesNothing(writer);
            assertThat(values("changed")).containsExactly(value, value, value);
        }
        assertThat(before).filteredOn(name -> !name.equals(corrupt)).isSubsetOf(site.members());
        assertThat(site.events("CorruptionFound")).isNotEmpty().allMatch(message -> message.contains(corrupt));
        assertThat(site.events("AlarmCleared")).hasSize(damage.alarm() ? 1 : 0);
    }

    /** One member gets the database of a time that the others have been set back from, and have since overwritten. */
    @Test
    void aMemberFromAnotherMomentIsReplaced() throws IOException {
        create(3, 6, "", ", storage: {persistent: {size: 1Gi}}");
        var members = site.members();
        String ahead = members.get(0);
        hibernate();
        var early = new HashMap<Path, byte[]>();
        for (String member : members) {
            early.putAll(files(member));
        }
        resumeAndWrite("overwritten", 1);
        hibernate();
        var later = files(ahead);
        later.keySet().removeIf(file -> !file.endsWith("db"));
        write(early);
        resumeAndWrite("kept", 20);
        hibernate();
        write(later);
        site.admin.resize("db", 3);
        site.awaitReplaced(ahead, 3, PLAIN);
        assertThat(site.members()).containsAll(members.subList(1, 3));
        assertThat(values("moment-0")).containsExactly("kept", "kept", "kept");
        assertThat(site.events("CorruptionFound")).isNotEmpty().allMatch(message -> message.contains(ahead));
    }

    @Test
    @Slow
    void membersGetVolumesThenLargerOnesThenAnotherClass() throws InterruptedException {
        int size = ALL ? 3 : 1;
        create(size, 6, "", "");
        try (var writer = writer()) {
            site.changeVolumes("1Gi", "slow", size, PLAIN);
            var pods = site.admin.pods("db").stream().map(Json::uid).toList();
            site.changeVolumes("2Gi", "slow", size, PLAIN);
            assertThat(site.admin.pods("db").stream().map(Json::uid)).isEqualTo(pods);
            site.changeVolumes("2Gi", "fast", size, PLAIN);
            losesNothing(writer);
        }
        assertThat(site.events("CorruptionFound")).isEmpty();
    }

    private void create(int size, int minor, String options, String more) {
        site.apply(
                "EtcdCluster",
                "db",
                "size: " + size + ", version: " + installation.versions.get(minor)
                        + ", options: {heartbeatIntervalMillis: 200, electionTimeoutMillis: 2000" + options + "}"
                        + PLAIN.spec() + (more.contains("storage:") ? "" : Site.NO_VOLUMES) + more);
        site.awaitAtRest("db", size, PLAIN);
    }

    private LoadWriter writer() {
        return LoadWriter.paced("load/", () -> site.admin.endpoints("db"), MemberAccess::client);
    }

    private static void losesNothing(LoadWriter writer) throws InterruptedException {
        long before = writer.acknowledged();
        Await.until("writes go on", () -> writer.acknowledged() > before);
        assertThat(writer.stopAndCountLost()).isZero();
        System.out.println("0 of " + writer.acknowledged() + " writes lost, longest gap "
                + writer.longestGap().length());
    }

    private List<String> values(String key) {
        return Stream.of(0, 1, 2)
                .map(member -> site.ask(
                        "db",
                        member,
                        PLAIN,
                        etcd -> etcd.getKVClient()
                                .get(Site.bytes(key))
                                .get(1, TimeUnit.MINUTES)
                                .getKvs()
                                .get(0)
                                .getValue()
                                .toString()))
                .toList();
    }

    private void hibernate() {
        site.admin.resize("db", 0);
        Await.until("there are no pods", () -> site.admin.pods("db").isEmpty());
    }

    private void resumeAndWrite(String value, int keys) {
        site.admin.resize("db", 3);
        site.awaitAtRest("db", 3, PLAIN);
        site.ask("db", 0, PLAIN, etcd -> {
            for (int i = 0; i < keys; i++) {
                etcd.getKVClient()
                        .put(Site.bytes("moment-" + i), Site.bytes(value))
                        .get(1, TimeUnit.MINUTES);
            }
            return keys;
        });
    }

    /** The database and the log of a member. The log is preallocated, and has only zeros after its first megabyte. */
    private Map<Path, byte[]> files(String member) throws IOException {
        var files = new HashMap<Path, byte[]>();
        try (var all = Files.walk(site.admin.volume(member).orElseThrow())) {
            for (Path file : all.filter(
                            any -> any.endsWith("db") || any.toString().endsWith(".wal"))
                    .toList()) {
                try (var in = Files.newInputStream(file)) {
                    files.put(file, file.endsWith("db") ? in.readAllBytes() : in.readNBytes(1 << 20));
                }
            }
        }
        return files;
    }

    private static void write(Map<Path, byte[]> files) throws IOException {
        for (var file : files.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }
}
