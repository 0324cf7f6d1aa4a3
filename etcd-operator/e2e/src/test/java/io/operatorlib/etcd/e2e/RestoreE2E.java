package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.etcd.jetcd.ByteSequence;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.quickstart.Conditions;
import io.operatorlib.quickstart.Contents;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.MemberAccess;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Await;
import testsupport.Command;
import testsupport.Samples;
import testsupport.Slow;

/**
 * The recovery of a cluster of real etcd that has lost its quorum for good: {@code -Doperatorlib.recoveries=50} for more seeds. A
 * seed chooses the survivor and the moment. Every other survivor misses the last writes and is restarted, so that only its volume
 * gives its data.
 */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
@Slow
class RestoreE2E {
    private static final KindRef RESTORES =
            new KindRef("etcd.database.coreos.com", "v1", "EtcdRestore", "etcdrestores", true);
    private static final int MOST_WRITES = 200;

    private final SharedCluster shared;

    /** The revision of each acknowledged write, by its key. */
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    RestoreE2E(SharedCluster shared) {
        this.shared = shared;
    }

    static LongStream seeds() {
        return Samples.seeds(1, Long.getLong("operatorlib.recoveries", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theDeclarationInTheConditionRecoversTheClusterUpToTheReportedRevision(long seed) throws InterruptedException {
        var recovery = new ResourceKey("recovery-" + seed, "recovery");
        var admin = shared.namespace(recovery.namespace());
        boolean restarted = seed % 2 == 0;
        admin.apply(EtcdAdmin.plainCluster("db", 3, shared.newestEtcd())
                + (restarted ? "  storage: {persistent: {size: 1Gi}}\n" : ""));
        Await.until("it serves", () -> admin.healthy("db", 3), () -> admin.members("db"));
        var settled = new WriteLog(() -> admin.endpoints("db"));
        settled.write("before the loss");
        settled.assertCompleteOnEveryMember();

        String survivor = loseTwoMembers(admin, new SplittableRandom(seed), restarted);

        String[] message = {""};
        Await.until(
                "the condition names the survivor",
                () -> {
                    message[0] = admin.cluster("db")
                            .flatMap(cluster -> ready(cluster, "QuorumLost"))
                            .orElse("");
                    return message[0].contains("name: recover-" + survivor)
                            && message[0].contains(restarted ? "bestVolume: true" : "member: " + survivor);
                },
                () -> admin.cluster("db").map(cluster -> cluster.get("status")));
        admin.apply(message[0]
                .substring(message[0].indexOf("{apiVersion"))
                .replace("name: recover-" + survivor, "name: recovery"));
        Await.until(
                "it is restored",
                () -> ready(restore(recovery), "Restored").isPresent(),
                () -> restore(recovery).get("status"));
        Await.until("it serves", () -> admin.healthy("db", 3), () -> admin.members("db"));

        settled.assertCompleteOnEveryMember();
        String restored = Json.text(restore(recovery), "status", "restored");
        assertThat(restored).contains(restarted ? "the volume " + survivor : survivor, ", revision");
        assertThat(Json.text(restore(recovery), "status", "missing")).contains("may be the last ones");
        long reported = Long.parseLong(restored.replaceFirst(".*revision (\\d+).*", "$1"));
        var kept = Contents.of(admin.endpoints("db"), Contents.NEWEST);
        acknowledged.forEach((key, revision) -> assertThat(kept.containsKey(key))
                .as("the write of revision %d is among the data of %s", revision, restored)
                .isEqualTo(revision <= reported));
        System.out.printf(
                "recovery %d: %d of %d acknowledged writes are lost, all after the reported revision%n",
                seed,
                acknowledged.values().stream()
                        .filter(revision -> revision > reported)
                        .count(),
                acknowledged.size());
        admin.delete("db");
    }

    /** Destroys two members with their data while a client writes, and returns the name of the third. */
    private String loseTwoMembers(EtcdAdmin admin, SplittableRandom random, boolean survivorLags)
            throws InterruptedException {
        var pods = new ArrayList<>(admin.pods("db"));
        String survivor = Json.key(pods.remove(random.nextInt(pods.size()))).name();
        List<String> lost = pods.stream().map(pod -> Json.key(pod).name()).toList();
        var killed = new ArrayList<>(lost.stream().map(EtcdAdmin::process).toList());
        var writer = new Thread(
                () -> write(MemberAccess.DIRECT.clientUrl(pods.get(0)).orElseThrow()), "writer");
        writer.start();
        try {
            awaitWrites(random);
            if (survivorLags) {
                killed.add(EtcdAdmin.process(survivor)); // it restarts on its data, without what its sockets held
                Command.signal("STOP", killed.get(2).pid());
                awaitWrites(random);
            }
            killed.forEach(process -> Command.signal("STOP", process.pid()));
            lost.forEach(admin::loseData);
            killed.forEach(ProcessHandle::destroyForcibly);
        } finally {
            writer.interrupt();
            writer.join();
        }
        return survivor;
    }

    private void awaitWrites(SplittableRandom random) {
        int wanted = acknowledged.size() + random.nextInt(1, MOST_WRITES);
        Await.until("a client writes", () -> acknowledged.size() >= wanted);
    }

    private void write(String url) {
        try (var client = MemberAccess.client(url)) {
            for (long number = 0; !Thread.interrupted(); number++) {
                var key = ByteSequence.from("load-" + number, StandardCharsets.UTF_8);
                try {
                    var reply = client.getKVClient().put(key, key).get(2, TimeUnit.SECONDS);
                    acknowledged.put("load-" + number, reply.getHeader().getRevision());
                } catch (ExecutionException | TimeoutException _) {
                    // not acknowledged, so it may be there or not
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<String> ready(JsonObject resource, String reason) {
        return Conditions.find(resource, "Ready")
                .filter(condition -> Json.text(condition, "reason").equals(reason))
                .map(condition -> Json.text(condition, "message"));
    }

    private JsonObject restore(ResourceKey key) {
        return shared.client().get(RESTORES, key);
    }
}
