package io.operatorlib.etcd.e2e.histories;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.operatorlib.internal.json.Json;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import testsupport.Slow;

/** Values of 40 MiB in a real etcd that accepts requests of 50 MiB. Four of them can share a page of the database. */
@ExtendWith(Installation.Resolver.class)
@Slow
@Timeout(1200)
final class LargeValuesE2E {
    private static final Site.Security PLAIN = new Site.Security(false, false);
    private static final int VALUE_BYTES = 40 << 20;

    /** The local cluster ignores memory limits, so the programs are given the heap that the image has with a limit of 2000Mi. */
    private static final String HEAP =
            "env: [{name: _JAVA_OPTIONS, value: '-Xmx1000m -XX:NewRatio=3 -XX:SurvivorRatio=3'}]";

    private static final String BACKUP_POD =
            ", pod: {template: {spec: {containers: [{name: snapshot, " + HEAP + "}]}}}";
    private static final String RESTORE_POD = ", pod: {template: {spec: {initContainers: [{name: fetch-snapshot, "
            + HEAP + "}, {name: finish-restore, " + HEAP + "}]}}}";

    private final Installation installation;
    private final Site site;
    private final Random random = new Random(1);

    /** The hash of each key's value. */
    private final Map<String, String> written = new HashMap<>();

    LargeValuesE2E(Installation installation) {
        this.installation = installation;
        this.site = installation.site("large-values");
    }

    @AfterEach
    void deleteTheNamespace() {
        site.admin.close();
    }

    @Test
    void theySurviveAReplacementASnapshotAndARestoreToATime() {
        site.apply(
                "EtcdCluster",
                "db",
                "size: 1, version: " + installation.versions.get(6)
                        + ", storage: {persistent: {size: 2Gi, retention: Delete}}" + PLAIN.spec()
                        + ", options: {maxRequestBytes: 50Mi, heartbeatIntervalMillis: 500, electionTimeoutMillis: 5000}");
        site.awaitAtRest("db", 1, PLAIN);
        put("a");
        put("b");
        put("c");
        long inSnapshot = put("d");

        var former = site.members();
        site.changeVolumes("2Gi", "other", 1, PLAIN);
        assertThat(site.members()).doesNotContainAnyElementsOf(former);
        assertValues(written);

        site.apply("EtcdBackup", "once", "cluster: db, " + Site.STORE + BACKUP_POD);
        String snapshot = site.awaitSnapshot("once", "");
        assertThat(Json.text(site.get("EtcdBackup", "once"), "status", "snapshot", "verification"))
                .startsWith("read back from the store");
        var atSnapshot = Map.copyOf(written);

        var continuous = new ContinuousBackup("large", site, installation.store);
        continuous.start(BACKUP_POD);
        continuous.awaitStored(inSnapshot);
        Map<String, String> atSecond;
        Instant second;
        long last;
        // on a machine that stalls for seconds, a change gets no time
        do {
            last = put("a");
            atSecond = Map.copyOf(written);
            second = continuous.awaitSecondAfter(last);
            continuous.awaitStored(put("a"));
        } while (continuous.hasUntimedAfter(last));
        assertThat(continuous.objects())
                .as("no gap has needed another snapshot")
                .filteredOn(key -> key.endsWith(".db"))
                .hasSize(1);

        restore("to-a-time", "backup: large, to: {time: '" + second + "'}");
        assertValues(atSecond);
        restore("of-the-snapshot", "backup: once, snapshot: " + snapshot);
        assertValues(atSnapshot);
    }

    private void restore(String name, String spec) {
        assertThat(site.restore(name, spec + RESTORE_POD))
                .as("%s", site.ready("EtcdRestore", name))
                .isEqualTo("Restored");
        site.awaitAtRest("db", 1, PLAIN);
    }

    /** Returns the revision. */
    private long put(String key) {
        var value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        written.put(key, Hashing.sha256().hashBytes(value).toString());
        return site.ask(
                "db",
                0,
                PLAIN,
                etcd -> etcd.getKVClient()
                        .put(Site.bytes(key), ByteSequence.from(value))
                        .get(1, TimeUnit.MINUTES)
                        .getHeader()
                        .getRevision());
    }

    private void assertValues(Map<String, String> expected) {
        expected.forEach((key, hash) -> assertThat(site.<String>ask("db", 0, PLAIN, etcd -> readHash(etcd, key)))
                .as(key)
                .isEqualTo(hash));
    }

    private static String readHash(Client etcd, String key) throws Exception {
        var entries =
                etcd.getKVClient().get(Site.bytes(key)).get(1, TimeUnit.MINUTES).getKvs();
        return Hashing.sha256().hashBytes(entries.get(0).getValue().getBytes()).toString();
    }
}
