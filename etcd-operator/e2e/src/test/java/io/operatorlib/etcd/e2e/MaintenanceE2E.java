package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.CompactOption;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.Conditions;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.MemberAccess;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Slow;

/**
 * Defragmentation and the quota with real etcd, under a writer.
 *
 * <p>With {@code -Doperatorlib.defragmentation.mebibytes=256}, as in the nightly tier, the database has that size, and the
 * writer's longest gap is printed beside that of the same steps by hand.
 */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
class MaintenanceE2E {
    private static final String SIZE = "operatorlib.defragmentation.mebibytes";
    private static final long MIB = 1 << 20;

    private final SharedCluster shared;

    MaintenanceE2E(SharedCluster shared) {
        this.shared = shared;
    }

    @Test
    void aFragmentedDatabaseShrinksUnderAWriter() throws InterruptedException {
        long size = Long.getLong(SIZE, 24) * MIB;
        var db = new Database(
                "fragmented",
                shared.etcdVersion(),
                ", maintenance: {defragmentation: {automatic: false, minimumGain: 5Mi}}");
        try (var writer = LoadWriter.paced("load/", db::endpoints)) {
            Duration byHand = Duration.ZERO;
            if (Long.getLong(SIZE) != null) {
                db.fragment(size);
                writer.forgetGaps();
                db.defragmentByHand();
                byHand = writer.longestGap().length();
            }
            db.fragment(size);
            writer.forgetGaps();
            long began = System.nanoTime();
            db.admin.edit("db", "{\"maintenance\":{\"defragmentation\":{\"automatic\":true}}}");
            db.await("Ready", "Defragmenting");
            Await.until(
                    "the status shows a smaller database", () -> db.reported("sizeBytes") < size * 2 / 3, db::status);
            db.await("Ready", "AllServing");
            var gap = writer.longestGap().length();
            System.out.printf(
                    "defragmented %d MiB to %d MiB in %d s; longest gap %d ms, by hand %d ms; %d writes%n",
                    size / MIB,
                    db.reported("sizeBytes") / MIB,
                    Duration.ofNanos(System.nanoTime() - began).toSeconds(),
                    gap.toMillis(),
                    byHand.toMillis(),
                    writer.acknowledged());

            Await.until("all databases have shrunk", () -> db.largest() < size * 2 / 3, db::status);
            assertThat(writer.stopAndCountLost()).isZero();
            assertThat(db.admin.members("db")).hasSize(3).allMatch(member -> db.admin.restarts(member.name()) == 0);
        }
        db.admin.delete("db");
    }

    @Test
    @Slow
    void aFullDatabaseAcceptsWritesAgainOrTheConditionSaysWhyNot() throws InterruptedException {
        var db = new Database("full", shared.newestEtcd(), ", options: {quotaBackendBytes: 16Mi}");
        try (var writer = LoadWriter.paced("load/", db::endpoints)) {
            db.fill(_ -> "one");
            db.await("Ready", "set spec.maintenance.compactWhenFull: true");
            assertThat(db.condition("Available")).contains("NoSpace");
            assertThat(db.reported("quotaBytes")).isEqualTo(16 * MIB);
            var first = GetOption.builder().withRevision(2).build();
            db.ask(etcd -> etcd.getKVClient().get(bytes("one"), first)); // fails if the history is deleted

            db.admin.edit("db", "{\"maintenance\":{\"compactWhenFull\":true}}");
            db.awaitWrites(writer);
            db.fill(_ -> "one");
            db.awaitWrites(writer);

            db.fill(number -> "many/" + number);
            db.await("Ready", "delete keys, or set spec.options.quotaBackendBytes: 32Mi");
            db.admin.edit("db", "{\"options\":{\"quotaBackendBytes\":\"32Mi\"}}");
            db.awaitWrites(writer);
            assertThat(writer.stopAndCountLost()).isZero();
        }
        db.admin.delete("db");
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    /** A namespace with the cluster db of three members. */
    private final class Database {
        final EtcdAdmin admin;

        Database(String namespace, String version, String more) {
            admin = shared.namespace(namespace);
            admin.apply(
                    "{apiVersion: etcd.database.coreos.com/v1, kind: EtcdCluster, metadata: {name: db}, spec: {size: 3,"
                            + " legacyDefaults: true, storage: {persistent: {size: 8Gi}}, version: "
                            + version + more + "}}");
            await("Ready", "AllServing");
        }

        List<String> endpoints() {
            return admin.endpoints("db");
        }

        JsonObject status() {
            return Json.object(admin.cluster("db").orElseThrow(), "status");
        }

        long reported(String field) {
            return Json.number(Long.MAX_VALUE, status(), "database", field);
        }

        String condition(String type) {
            return Conditions.describe(admin.cluster("db").orElseThrow(), type);
        }

        void await(String type, String text) {
            Await.until(type + " has " + text, () -> condition(type).contains(text), this::status);
        }

        void awaitWrites(LoadWriter writer) {
            long before = writer.acknowledged();
            Await.until("writes go on", () -> writer.acknowledged() > before + 10, this::status);
            await("Ready", "AllServing");
        }

        <T> T ask(Function<Client, CompletableFuture<T>> request) {
            return ask(endpoints().get(0), request);
        }

        private <T> T ask(String url, Function<Client, CompletableFuture<T>> request) {
            try (var etcd = MemberAccess.client(url)) {
                return request.apply(etcd).orTimeout(5, TimeUnit.MINUTES).join();
            }
        }

        private StatusResponse statusOf(String url) {
            return ask(url, etcd -> etcd.getMaintenanceClient().statusMember(url));
        }

        long largest() {
            return endpoints().stream()
                    .mapToLong(url -> statusOf(url).getDbSize())
                    .max()
                    .orElseThrow();
        }

        /** Writes until etcd refuses. */
        void fill(IntFunction<String> key) {
            var value = ByteSequence.from(new byte[200_000]);
            try (var etcd = MemberAccess.client(endpoints().get(0))) {
                for (int number = 0; true; number++) {
                    try {
                        etcd.getKVClient().put(bytes(key.apply(number)), value).join();
                    } catch (CompletionException e) {
                        if (String.valueOf(e.getMessage()).contains("database space exceeded")) {
                            return;
                        }
                    }
                    Await.pause(Duration.ofMillis(20)); // etcd compares the size of its last commit with the quota
                }
            }
        }

        /** Grows the database to a size, and frees half of it. */
        void fragment(long size) {
            var value = ByteSequence.from(new byte[3_900]); // a page for each key
            String url = endpoints().get(0);
            try (var etcd = MemberAccess.client(url)) {
                var keys = etcd.getKVClient();
                boolean first = statusOf(url).getDbSize() < size / 4;
                for (int batch = 0; batch < size / 4_096 / 128; batch++) {
                    String prefix = (batch % 2 == 0 ? "gone/" : "kept/") + (1_000_000 + batch) + "/";
                    if (first || batch % 2 == 0) {
                        var puts = IntStream.range(100, 228)
                                .mapToObj(i -> Op.put(bytes(prefix + i), value, PutOption.DEFAULT))
                                .toArray(Op[]::new);
                        Await.until(
                                "written",
                                () -> keys.txn()
                                        .Then(puts)
                                        .commit()
                                        .handle((_, failure) -> failure == null)
                                        .join());
                    }
                }
                long revision = keys.delete(
                                bytes("gone/"),
                                DeleteOption.builder().isPrefix(true).build())
                        .join()
                        .getHeader()
                        .getRevision();
                keys.compact(
                                revision,
                                CompactOption.builder()
                                        .withCompactPhysical(true)
                                        .build())
                        .join();
            }
            Await.until(
                    "all members have free space",
                    () -> endpoints().stream()
                            .map(this::statusOf)
                            .allMatch(status -> status.getDbSize() >= size && status.getDbSizeInUse() < size * 2 / 3));
        }

        /** The followers first, and then the leader, after it has handed over. */
        void defragmentByHand() {
            var urls = endpoints().stream()
                    .sorted(Comparator.comparing(this::leads))
                    .toList();
            for (String url : urls) {
                if (leads(url)) {
                    long successor = statusOf(urls.get(0)).getHeader().getMemberId();
                    ask(url, etcd -> etcd.getMaintenanceClient().moveLeader(successor));
                }
                ask(url, etcd -> etcd.getMaintenanceClient().defragmentMember(url));
                Await.until("it serves again", () -> MemberAccess.reads(url));
            }
        }

        private boolean leads(String url) {
            var status = statusOf(url);
            return status.getLeader() == status.getHeader().getMemberId();
        }
    }
}
