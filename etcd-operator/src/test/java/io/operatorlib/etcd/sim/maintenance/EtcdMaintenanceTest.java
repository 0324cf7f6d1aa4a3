package io.operatorlib.etcd.sim.maintenance;

import static io.operatorlib.etcd.model.database.ModelDatabases.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.sim.EtcdFaults;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/** Maintenance on the model of etcd, which checks that only one member is taken down, never the leader, and only while all serve. */
@LargeOnly
class EtcdMaintenanceTest {
    private static final CrashSample CRASHES = new CrashSample(97, 5);

    /** The stories that are played with a fault at their writes. */
    private static Map<String, Consumer<Sim>> stories() {
        var stories = new LinkedHashMap<String, Consumer<Sim>>();
        stories.put("defragment", sim -> {
            var user = Administrator.of(sim, 3, true, "2Gi");
            var pods = user.pods();
            user.fragment(200, 300);
            user.awaitPacked();
            assertThat(user.databases().defragmented()).hasSize(3).doesNotHaveDuplicates();
            assertThat(user.pods()).isEqualTo(pods);
            user.cluster().isStable();
        });
        stories.put("compact when full", sim -> {
            var user = Administrator.of(sim, 3, false, "16Mi");
            user.edit("{'compactWhenFull':true}");
            user.databases().write(MIB, 20 * MIB);
            user.awaitPacked();
            assertThat(user.databases().compactions()).isOne();
            user.cluster().isStable();
        });
        stories.put("raise the quota", sim -> {
            var user = Administrator.of(sim, 3, true, "16Mi");
            user.databases().write(MIB, 20 * MIB);
            user.sees("Ready", "quotaBackendBytes: 32Mi");
            user.cluster().editSpec("options", "{\"quotaBackendBytes\":\"32Mi\"}");
            user.awaitPacked();
            assertThat(user.databases().compactions()).isZero();
            user.cluster().isStable();
        });
        stories.put("all requests at once", sim -> {
            var user = Administrator.of(sim, 3, true, "2Gi");
            var pods = user.pods();
            String replaced = user.member(true);
            String heir = user.member(false);
            user.fragment(10, 10);
            user.edit(
                    "{'requests':{'defragmentAt':'%1$s','restartAt':'%1$s','moveLeaderAt':'%1$s','moveLeaderTo':'%2$s','replaceMember':'%3$s'}}"
                            .formatted(sim.scheduler().now(), heir, replaced));
            user.awaitRequests();
            assertThat(user.pods()).doesNotContainAnyElementsOf(pods);
            assertThat(user.cluster().state().listed()).hasSize(3).doesNotContain(replaced);
            assertThat(user.databases().defragmented()).hasSize(2).doesNotHaveDuplicates();
            assertThat(user.member(true)).isEqualTo(heir);
            user.cluster().isStable();
        });
        return stories;
    }

    static List<String> names() {
        return Samples.everyNth(4, List.copyOf(stories().keySet()));
    }

    @ParameterizedTest
    @MethodSource("names")
    @Sampled
    void aFaultAtAWriteChangesNothing(String name) {
        System.out.println(CRASHES.run(
                name, 1, sim -> Objects.requireNonNull(stories().get(name)).accept(sim)));
    }

    private static void play(int size, boolean volumes, String quota, Consumer<Administrator> story) {
        try (var sim = Sim.seeded(1)) {
            story.accept(Administrator.of(sim, size, volumes, quota));
        }
    }

    @Test
    void aLongDefragmentationIsNeitherRepeatedNorTakenForALossAndKeepsDrainsAway() {
        play(3, false, "8Gi", user -> {
            var pods = user.pods();
            user.fragment(4000, 3000);
            user.sees("Ready", "does not answer meanwhile");
            user.sim().pass(Duration.ofSeconds(60));
            assertThat(user.cluster().state().condition("Ready")).startsWith("True Defragmenting");
            assertThat(Json.number(
                            0,
                            user.cluster()
                                    .kubernetes()
                                    .get("/apis/policy/v1/namespaces/default/poddisruptionbudgets/db")
                                    .orElseThrow(),
                            "spec",
                            "minAvailable"))
                    .isEqualTo(3);
            user.awaitPacked();
            assertThat(user.databases().attempts()).isEqualTo(3);
            assertThat(user.pods()).isEqualTo(pods);
            assertThat(user.events()).contains("Defragmenting", "Defragmented").doesNotContain("DefragmentationFailed");
        });
    }

    /** The database of 500Mi and its copy of 200Mi would fit, but not beside etcd's log. */
    @Test
    void aVolumeWithoutRoomForTheCopyIsDefragmentedOnlyAfterItHasGrown() {
        try (var sim = Sim.seeded(1)) {
            var user = Administrator.of(sim, 3, "1Gi", "2Gi");
            user.fragment(200, 300);
            sim.pass(Duration.ofMinutes(1));
            assertThat(user.databases().attempts()).isZero();
            assertThat(user.events()).contains("DefragmentationRefused");
            user.cluster().volumes("3Gi", null);
            user.awaitPacked();
        }
    }

    @Test
    void aFullDatabaseWhoseCopyDoesNotFitItsVolumeIsCompactedFirstIfTheSpecAllowsIt() {
        try (var sim = Sim.seeded(1)) {
            var user = Administrator.of(sim, 3, "1Gi", "400Mi");
            user.databases().write(0, 400 * MIB);
            user.sees("Ready", "raise spec.storage.persistent.size");
            assertThat(user.databases().compactions()).isZero();
            user.edit("{'compactWhenFull':true}");
            user.awaitPacked();
        }
    }

    /** The last outdated member is silent while it is defragmented, which the rollout must not try to repair. */
    @ParameterizedTest
    @CsvSource({"3, false, 1", "3, true, 3", "1, true, 1"})
    @Slow
    void aLearnerThatCannotStartDoesNotProlongTheAlarm(int size, boolean rollout, int nthNewMember) {
        play(size, false, "2Gi", user -> {
            if (rollout) {
                user.cluster().editSpec("options", "{\"quotaBackendBytes\":\"2049Mi\"}");
            } else {
                user.cluster().resize(size + 1);
            }
            String learner = "";
            for (int i = 0; i < nthNewMember; i++) {
                learner = user.awaitNewPod();
            }
            user.cluster().model().fails(learner);
            user.sees("Ready", learner + " was added and has not joined yet");
            user.sim().pass(Duration.ofSeconds(10));
            var pods = user.pods();

            user.fragment(1000, 2000);
            user.sim().pass(Duration.ofSeconds(10));
            assertThat(user.databases().hasAlarm()).isTrue();
            assertThat(user.databases().attempts()).as("it may still join").isZero();
            user.sees("WithinQuota", "True");

            assertThat(user.databases().hasAlarm()).isFalse();
            assertThat(user.databases().attempts()).isEqualTo(size);
            assertThat(user.pods()).isEqualTo(pods);
            user.cluster().model().recovers(learner);
            user.awaitComplete();
        });
    }

    @Test
    void theOnlyMemberWaitsForARequestAndDoesNotCountAsLost() {
        play(1, false, "64Gi", user -> {
            user.fragment(20_000, 20_000);
            user.sim().pass(Duration.ofMinutes(1));
            assertThat(user.databases().attempts()).isZero();
            user.request("defragmentAt");
            user.sim().pass(Duration.ofMinutes(6));
            assertThat(user.cluster().state().condition("Available")).startsWith("False Defragmenting");
            user.awaitRequests();
            assertThat(user.events()).doesNotContain("QuorumLost");
        });
    }

    @Test
    void afterAFailureNoOtherMemberFollowsAtOnceAndThePausesGrow() {
        play(3, false, "2Gi", user -> {
            user.databases().diskFails(true);
            user.fragment(200, 300);
            user.sim().pass(Duration.ofMinutes(5));
            assertThat(user.databases().attempts()).isBetween(3, 4);
            assertThat(user.events()).contains("DefragmentationFailed");
            user.databases().diskFails(false);
            user.awaitPacked();
        });
    }

    @Test
    void aRequestThatFailsOnAFullDiskQuotesEtcd() {
        play(1, true, "2Gi", user -> {
            user.databases().diskIsFull(true);
            user.request("defragmentAt");
            user.sees("RequestsCompleted", "no space left on device");
            user.databases().diskIsFull(false);
            user.awaitRequests();
        });
    }

    @Test
    void aMemberThatIsToBeReplacedNeedNotAnswer() {
        play(3, true, "2Gi", user -> {
            var broken = user.members().stream()
                    .filter(member -> !member.leads)
                    .findFirst()
                    .orElseThrow();
            user.cluster().model().fails(broken.flags.name());
            user.cluster().model().kill(broken);
            user.request("replaceMember", broken.flags.name());
            user.awaitRequests();
            assertThat(user.cluster().state().listed()).hasSize(3).doesNotContain(broken.flags.name());
            assertThat(user.events()).contains("RequestAccepted", "RequestCompleted");
        });
    }

    @Test
    void aManifestThatIsAppliedAgainRevertedOrCreatedAgainRequestsNothing() {
        play(1, true, "2Gi", user -> {
            var first = user.request("restartAt");
            user.awaitRequests();
            var once = user.pods();
            user.sim().pass(Duration.ofSeconds(5));
            var second = user.request("restartAt");
            user.request("defragmentAt", second.toString());
            user.awaitRequests();
            var twice = user.pods();
            assertThat(twice).isNotEqualTo(once);

            user.edit("null");
            user.sim().pass(Duration.ofSeconds(5));
            for (var time : List.of(first, second)) {
                user.request("restartAt", time.toString());
                user.request("defragmentAt", time.toString());
                user.sim().pass(Duration.ofSeconds(10));
                user.awaitRequests();
            }
            user.cluster().editSpec("deletionProtection", "true");
            user.sees("DeletionProtected", "True");
            var manifest = user.resource();
            manifest.add("metadata", Json.parse("{\"name\":\"db\"}"));
            user.cluster().kubernetes().delete(Administrator.RESOURCE);
            user.cluster()
                    .eventually(
                            TestCluster.CONVERGED,
                            "it is deleted",
                            () -> user.cluster()
                                    .kubernetes()
                                    .get(Administrator.RESOURCE)
                                    .isEmpty());
            user.cluster().kubernetes().create(TestCluster.CLUSTERS, manifest.toString());
            user.awaitRequests();
            user.sim().pass(Duration.ofSeconds(30));
            assertThat(user.pods()).isEqualTo(twice);
            assertThat(user.databases().attempts()).isOne();
        });
    }

    @Test
    void aGrowingDatabaseCausesFewWrites() {
        play(1, false, "2Gi", user -> {
            user.databases().write(500 * MIB, 0);
            user.cluster().isStable();
            for (int i = 0; i < 4; i++) {
                user.databases().write(2 * MIB, 0);
                user.sim().quiet(Duration.ofSeconds(31));
            }
            user.databases().write(1200 * MIB, 0);
            user.sees("WithinQuota", "False NearlyFull");
            assertThat(Json.number(0, user.resource(), "status", "database", "sizeBytes") / MIB)
                    .isEqualTo(1709);
        });
    }

    /** All within two minutes, so that most faults hit maintenance. */
    @Test
    @Slow
    void maintenanceRecoversFromAllFaults() {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-maintained",
                        sim -> new TestCluster(sim, TestCluster.shippedRole())
                                .withBudgets()
                                .withStorage(),
                        TestCluster::kubernetes)
                .setup((sim, cluster, _) -> {
                    cluster.editSpec("options", "{\"quotaBackendBytes\":\"400Mi\"}");
                    cluster.editSpec("maintenance", "{\"compactWhenFull\":true}");
                    if (sim.scheduler().random().nextBoolean()) {
                        cluster.createOnVolumes(3);
                    } else {
                        cluster.create(3);
                    }
                })
                .destructiveEdit("free space", as(user -> user.fragment(20, 200)))
                .destructiveEdit(
                        "history up to the quota", as(user -> user.databases().write(0, 400 * MIB)))
                .destructiveEdit("defragment", as(user -> user.request("defragmentAt")))
                .destructiveEdit("restart", as(user -> user.request("restartAt")))
                .destructiveEdit("move the leader", as(user -> user.request("moveLeaderAt")))
                .destructiveEdit(
                        "replace",
                        as(user -> user.cluster().state().listed().stream()
                                .findFirst()
                                .ifPresent(member -> user.request("replaceMember", member))))
                .eventually(
                        "writes are accepted, and no request is left",
                        cluster -> cluster.isComplete()
                                && cluster.state().condition("Ready").contains("AllServing")
                                && !cluster.model().databases().hasAlarm()
                                && !isOpen(cluster.state().condition("RequestsCompleted")));
        var chaos =
                Chaos.of(Samples.size(Chaos.SEEDS, 1, 12)).faults(4).edits(4).over(Duration.ofMinutes(2));
        System.out.println(chaos.play(EtcdFaults.ofProcesses(scenario)
                        .fault(EtcdFaults.aPodAndItsData())
                        .quietFor(Duration.ofSeconds(30)))
                .line());
    }

    /** A fault can remove a member before the request for its replacement is accepted. That request is then refused. */
    private static boolean isOpen(String condition) {
        return condition.startsWith("False")
                && !(condition.startsWith("False Refused: replaceMember")
                        && !condition.contains(" waits")
                        && !condition.contains(" wait,")
                        && !condition.contains(" is carried out"));
    }

    private static Consumer<TestCluster> as(Consumer<Administrator> deed) {
        return cluster -> deed.accept(new Administrator(cluster.sim(), cluster));
    }
}
