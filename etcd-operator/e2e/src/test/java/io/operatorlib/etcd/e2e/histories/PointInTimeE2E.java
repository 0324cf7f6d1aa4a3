package io.operatorlib.etcd.e2e.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.EtcdAdmin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Await;

/**
 * Restores from an encrypted continuous backup, with real etcd and a real S3 server. Disasters and changes of the version take long, so they run only
 * with the property {@code operatorlib.continuous.whole}, which the nightly profile sets.
 */
@ExtendWith(Installation.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(1200)
final class PointInTimeE2E {
    static final boolean WHOLE = Boolean.getBoolean("operatorlib.continuous.whole");

    private static final Site.Security PLAIN = new Site.Security(false, false);
    private static final AtomicInteger NAMESPACES = new AtomicInteger();
    private static final String PREFIX = "/confidential/";
    private static final String VOLUMES = ", storage: {persistent: {size: 1Gi, retention: Delete}}";
    private static final long TTL = 86_400;

    private final Installation installation;
    private final Site site;
    private final ContinuousBackup backup;

    PointInTimeE2E(Installation installation) {
        this.installation = installation;
        this.site = installation.site("point-in-time-" + NAMESPACES.incrementAndGet());
        this.backup = new ContinuousBackup("continuous", site, installation.store);
    }

    @AfterEach
    void deleteTheNamespace() {
        site.admin.close();
    }

    @Test
    void aDeletedPrefixComesBackAsItWasASecondEarlier() {
        create(1, Site.NO_VOLUMES);
        long inSnapshot = put("a", 0);
        backup.start("");
        backup.awaitStored(inSnapshot);
        String first = backup.findSnapshot().orElseThrow();
        long early = put("b", 0);
        var earlyEntries = readEntries();
        long lease = ask(etcd -> etcd.getLeaseClient().grant(TTL)).getID();
        long last;
        List<Entry> entries;
        Instant second;
        // on a machine that stalls for seconds, the deletion gets no time
        do {
            put("a", lease);
            put("b", 0);
            last = put("c", 0);
            entries = readEntries();
            second = backup.awaitSecondAfter(last);
            ask(etcd -> etcd.getKVClient()
                    .delete(
                            Site.bytes(PREFIX),
                            DeleteOption.builder().isPrefix(true).build()));
            backup.awaitStored(put("c", 0));
        } while (backup.hasUntimedAfter(last));

        var members = site.members();
        String target = ", to: {time: '" + second + "'}";
        restore("back", backup.place() + target, "KeyMissing");
        restore("back", backup.source() + ", to: {time: '2020-01-01T00:00:00Z'}", "TargetUnavailable");
        assertThat(site.members()).isEqualTo(members);

        restore("back", backup.source() + target, "Restored");
        assertThat(readEntries()).hasSize(3).isEqualTo(entries);
        assertThat(ask(etcd -> etcd.getLeaseClient().timeToLive(lease, LeaseOption.DEFAULT))
                        .getGrantedTTL())
                .isEqualTo(TTL);
        var reached = Json.object(site.get("EtcdRestore", "back"), "status", "restoredTo");
        assertThat(Json.number(0, reached, "revision")).isEqualTo(last);
        assertThat(Json.number(0, reached, "provenRevision")).isBetween(inSnapshot, last);
        assertThat(Instant.parse(Json.text(reached, "time"))).isBeforeOrEqualTo(second);

        long continued = put("of-the-restored-cluster", 0);
        backup.awaitStored(continued);
        restore(
                "further-back",
                "backup: continuous, snapshot: " + first + ", to: {revision: " + early + "}",
                "Restored");
        assertThat(readEntries()).isEqualTo(earlyEntries);

        Await.until(
                "the status has the periods of both clusters",
                () -> Json.objects(site.get("EtcdBackup", backup.name), "status", "continuous", "periods").stream()
                                .map(period -> Json.number(0, period, "toRevision") >= continued)
                                .distinct()
                                .count()
                        == 2,
                () -> site.get("EtcdBackup", backup.name).get("status"));
        assertNoPlainText();
    }

    private void assertNoPlainText() {
        assertThat(backup.objects()).anyMatch(key -> key.contains("/db.before-restore/"));
        for (String key : backup.objects()) {
            String content = backup.read(key);
            assertThat(content).as(key).doesNotContain(PREFIX, "AGE-SECRET-KEY");
            if (key.endsWith(".db")) {
                assertThat(content).as("the placeholder " + key).hasSizeLessThan(1000);
            } else if (!key.endsWith(".json")) {
                assertThat(content).as(key).startsWith("age-encryption.org/v1");
            }
        }
    }

    static List<Boolean> disasters() {
        return WHOLE ? List.of(false, true) : List.of();
    }

    /** @param everything whether the uploader and the resources are lost too */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("disasters")
    void theLossOfAllMembersAndVolumesCostsAtMostFifteenSeconds(boolean everything) {
        create(3, VOLUMES);
        backup.start(", compression: gzip");
        backup.awaitStored(1);
        var members = site.members();
        var processes = new ArrayList<>(members.stream().map(EtcdAdmin::process).toList());
        if (everything) {
            processes.addAll(findUploader());
        }
        var acknowledged = writeFor(Duration.ofSeconds(28));
        processes.forEach(ProcessHandle::destroyForcibly);
        var end = Instant.now();
        members.forEach(site.admin::loseData);

        if (everything) {
            site.delete("EtcdBackup", backup.name);
            site.delete("EtcdCluster", "db");
            create(3, VOLUMES + ", restoreFrom: {" + backup.source() + ", to: {latest: true}}");
        } else {
            restore("latest", "backup: continuous, to: {latest: true}", "Restored");
        }
        var kept = readEntries().stream().map(Entry::key).toList();
        assertThat(kept)
                .isEqualTo(IntStream.range(0, kept.size())
                        .mapToObj(PointInTimeE2E::numbered)
                        .toList());
        var lost = kept.size() == acknowledged.size()
                ? Duration.ZERO
                : Duration.between(acknowledged.get(kept.size()), end);
        System.out.println("restored " + kept.size() + " of " + acknowledged.size() + " writes, lost " + lost);
        assertThat(lost).isLessThanOrEqualTo(Duration.ofSeconds(15));
    }

    static List<Integer> otherVersions() {
        return WHOLE ? List.of(7, 5) : List.of();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("otherVersions")
    void theLatestChangesAreRestoredAfterAnUpgradeOrADowngrade(int minor) {
        create(1, VOLUMES);
        backup.start("");
        backup.awaitStored(put("before", 0));
        String version = installation.versions.get(minor);
        site.admin.edit("db", "{\"version\":\"" + version + "\"}");
        site.awaitAtRest("db", 1, PLAIN);
        assertThat(Json.text(site.get("EtcdCluster", "db"), "status", "version"))
                .isEqualTo(version);
        Await.until("a snapshot that this version reads", () -> minor > 6 || backup.hasSnapshot(version));
        backup.awaitStored(put("after", 0));
        var entries = readEntries();

        restore("latest", "backup: continuous, to: {latest: true}", "Restored");
        assertThat(readEntries()).hasSize(2).isEqualTo(entries);
    }

    static List<String> recoveries() {
        return WHOLE ? List.of("bestVolume: true") : List.of();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("recoveries")
    void changesFromBeforeAndAfterAQuorumRecoveryAreRestored(String recovery) {
        create(3, VOLUMES);
        backup.start("");
        backup.awaitStored(1);
        long before = put("before", 0);
        var earlier = readEntries();
        backup.awaitStored(before);
        var lost = site.members().subList(0, 2);
        lost.stream().map(EtcdAdmin::process).toList().forEach(ProcessHandle::destroyForcibly);
        lost.forEach(site.admin::loseData);
        Await.until(
                "the quorum is lost",
                () -> site.ready("EtcdCluster", "db").toString().contains("QuorumLost"));
        site.admin.resize("db", 1);
        restore("recovery", recovery, "Restored");
        var recovered = Instant.now();
        backup.awaitStored(put("after", 0));
        System.out.println("changes were stored again after " + Duration.between(recovered, Instant.now()));
        var later = readEntries();

        restore("latest", "backup: continuous, to: {latest: true}", "Restored");
        assertThat(readEntries()).hasSize(2).isEqualTo(later);
        restore("earlier", "backup: continuous, to: {revision: " + before + "}", "Restored");
        assertThat(readEntries()).isEqualTo(earlier);
    }

    private List<ProcessHandle> findUploader() {
        var found = ProcessHandle.current()
                .descendants()
                .filter(process -> process.info()
                        .commandLine()
                        .orElse("")
                        .matches("(?s).*snapshot follow .*" + site.namespace + "/db.*"))
                .toList();
        assertThat(found).isNotEmpty();
        return found;
    }

    /** Writes numbered keys, and returns when each was acknowledged. */
    private List<Instant> writeFor(Duration time) {
        return site.ask("db", 0, PLAIN, etcd -> {
            var acknowledged = new ArrayList<Instant>();
            var end = Instant.now().plus(time);
            while (Instant.now().isBefore(end)) {
                Await.pause(Duration.ofMillis(20));
                etcd.getKVClient()
                        .put(Site.bytes(numbered(acknowledged.size())), Site.bytes("any"))
                        .get(1, TimeUnit.MINUTES);
                acknowledged.add(Instant.now());
            }
            return acknowledged;
        });
    }

    private static String numbered(int number) {
        return PREFIX + (1_000_000 + number);
    }

    private void create(int size, String more) {
        site.apply(
                "EtcdCluster",
                "db",
                "size: " + size + ", version: " + installation.versions.get(6)
                        + ", options: {heartbeatIntervalMillis: 200, electionTimeoutMillis: 2000}" + PLAIN.spec()
                        + more);
        site.awaitAtRest("db", size, PLAIN);
    }

    private void restore(String name, String spec, String reason) {
        String ended = site.restore(name, spec);
        System.out.println(site.get("EtcdRestore", name).get("status"));
        assertThat(ended).as("%s", site.ready("EtcdRestore", name)).isEqualTo(reason);
        site.awaitAtRest("db", (int) Json.number(0, site.get("EtcdCluster", "db"), "spec", "size"), PLAIN);
    }

    private <T> T ask(Site.Session<CompletableFuture<T>> request) {
        return site.ask("db", 0, PLAIN, etcd -> request.with(etcd).get(1, TimeUnit.MINUTES));
    }

    /** Returns the revision. */
    private long put(String key, long lease) {
        var option = PutOption.builder().withLeaseId(lease).build();
        return ask(etcd -> etcd.getKVClient().put(Site.bytes(PREFIX + key), Site.bytes(PREFIX + Instant.now()), option))
                .getHeader()
                .getRevision();
    }

    record Entry(String key, String value, long created, long modified, long version, long lease) {}

    private List<Entry> readEntries() {
        return ask(etcd -> etcd.getKVClient()
                        .get(
                                Site.bytes(PREFIX),
                                GetOption.builder().isPrefix(true).build()))
                .getKvs()
                .stream()
                .map(kv -> new Entry(
                        kv.getKey().toString(),
                        kv.getValue().toString(),
                        kv.getCreateRevision(),
                        kv.getModRevision(),
                        kv.getVersion(),
                        kv.getLease()))
                .toList();
    }
}
