package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.DeceivingEtcd;
import io.operatorlib.etcd.Membership;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimulationFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/** Changes of a running cluster on the model of etcd, which knows what happens to members that skip a minor version. */
@LargeOnly
class EtcdUpgradeTest {
    private static final Duration TOLD = Duration.ofMinutes(2);

    /**
     * Longer than three members need one after the other, each to stop, start and become ready, and than etcd then needs to
     * raise the cluster version; shorter than any back-off or interval at rest.
     */
    private static final Duration UPGRADED = Duration.ofSeconds(30);

    private static void play(Function<Sim, TestCluster> fixture, Consumer<TestCluster> story) {
        try (var sim = Sim.seeded(1)) {
            var cluster = fixture.apply(sim).withBudgets();
            story.accept(cluster);
            cluster.isStable();
        }
    }

    private static TestCluster cluster(Sim sim) {
        return new TestCluster(sim, TestCluster.shippedRole());
    }

    /** A story that is played with volumes and without. */
    private static void play(boolean persistent, String version, Consumer<TestCluster> story) {
        play(EtcdUpgradeTest::cluster, cluster -> {
            cluster.version(version);
            if (persistent) {
                cluster.withStorage().createOnVolumes(3);
            } else {
                cluster.create(3);
            }
            cluster.converges(3);
            story.accept(cluster);
        });
    }

    static List<Boolean> onVolumes() {
        return Samples.everyNth(2, List.of(true, false));
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Slow
    void aVersionThatIsSetBackJustBeforeEtcdAgreesOnTheNewOneIsReached(boolean persistent) {
        for (int millis = 0; millis <= 2_800; millis += 400) {
            try (var sim = Sim.seeded(1)) {
                var cluster = cluster(sim).withStorage().version("3.6.18");
                if (persistent) {
                    cluster.createOnVolumes(1);
                } else {
                    cluster.create(3);
                }
                cluster.converges(cluster.size());
                cluster.version("3.7.5");
                cluster.eventually(
                        UPGRADED,
                        "all members run 3.7",
                        () -> cluster.model()
                                        .running(process -> process.release.minor() == 7)
                                        .size()
                                == cluster.size());
                sim.pass(Duration.ofMillis(millis + 1));
                cluster.version("3.6.18");
                cluster.converges(cluster.size());
            }
        }
    }

    /** Seed 5096 of etcd-upgraded: the member still served its old release, so the operator went on to the next one. */
    @Test
    void aVersionThatIsSetBackWhileAMemberIsAboutToRestartTakesNoSecondMemberDown() {
        play(false, "3.6.18", cluster -> {
            cluster.model().stopsAfter(Duration.ofSeconds(2));
            cluster.version("3.7.5");
            cluster.eventually(
                    UPGRADED,
                    "two pods have the new image",
                    () -> cluster.kubernetes().list(TestCluster.PODS).stream()
                                    .filter(pod ->
                                            Json.object(pod, "spec").toString().contains("v3.7.5"))
                                    .count()
                            == 2);
            cluster.version("3.6.18");
            cluster.converges(3);
        });
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Sampled
    void oneEditUpgradesAClusterThroughThreeMinorVersionsAndOneBack(boolean persistent) {
        play(persistent, "3.4.23", cluster -> {
            cluster.version("3.7.5");
            cluster.converges(3);
            cluster.version("3.6.18");
            cluster.converges(3);
        });
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Slow
    void anUpgradeWaitsForItsMembersOnlyAndAlwaysShowsItsProgress(boolean persistent) {
        play(persistent, "3.4.23", cluster -> {
            for (int size : List.of(5, 3, 5, 3, 5, 3)) { // many actions that do not change the cluster version
                cluster.resize(size);
                cluster.converges(size);
                cluster.isStable();
            }
            cluster.version("3.5.37");
            var shown = new ArrayList<String>();
            cluster.eventually(UPGRADED, "all members run 3.5.37, and agree on it", () -> {
                String progress = Json.text(resource(cluster), "status", "rollout", "progress");
                if (shown.isEmpty() ? !progress.isEmpty() : !progress.equals(shown.get(shown.size() - 1))) {
                    shown.add(progress);
                }
                return !shown.isEmpty() && progress.isEmpty() && cluster.isComplete();
            });
            assertThat(shown).containsExactly("3.5.37: 0/3", "3.5.37: 1/3", "3.5.37: 2/3", "3.5.37: 3/3", "");
        });
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Sampled
    void anOldPatchReleaseIsLeftByAllMembersBeforeTheNextMinorVersion(boolean persistent) {
        play(persistent, "3.5.16", cluster -> {
            cluster.version("3.6.18");
            cluster.converges(3);
        });
    }

    @Test
    void aMemberKeepsItsVolumeAndItsIdThroughAnUpgrade() {
        play(true, "3.6.18", cluster -> {
            var before = cluster.state().listed();
            cluster.version("3.7.5");
            cluster.converges(3);
            assertThat(cluster.state().listed()).isEqualTo(before);
        });
    }

    @Test
    @Slow
    void membersThatAUserHasUpgradedFrom34AreReplacedBeforeTheyRun36() {
        play(true, "3.4.23", cluster -> {
            var before = cluster.state().listed();
            for (var pod : cluster.kubernetes().list(TestCluster.PODS)) {
                upgradeByHand(cluster, pod);
            }
            cluster.version("3.6.18");
            cluster.converges(3);
            assertThat(cluster.state().listed()).doesNotContainAnyElementsOf(before);
        });
    }

    private static void upgradeByHand(TestCluster cluster, JsonObject pod) {
        String containers = Json.object(pod, "spec").get("containers").toString();
        cluster.kubernetes()
                .patch(
                        TestCluster.PODS + "/" + TestCluster.name(pod),
                        "{\"spec\":{\"containers\":" + containers.replace("v3.4.23", "v3.5.30") + "}}");
        cluster.eventually(TOLD, TestCluster.name(pod) + " runs 3.5.30", () -> {
            var upgraded = cluster.model()
                    .running(process -> process.flags.name().equals(TestCluster.name(pod))
                            && process.release.minor() == 5
                            && cluster.model().canRead(process));
            return upgraded.size() == 1;
        });
    }

    @Test
    void aHibernatedClusterIsUpgradedWhenItResumes() {
        play(true, "3.5.37", cluster -> {
            cluster.resize(0);
            cluster.isHibernated(3);
            cluster.version("3.7.5");
            cluster.resize(3);
            cluster.converges(3);
        });
    }

    @Slow
    @ParameterizedTest
    @MethodSource("onVolumes")
    @Sampled
    void anOptionReachesAllMembers(boolean persistent) {
        play(persistent, "3.6.18", cluster -> {
            cluster.editSpec("options", "{\"maxTxnOps\": 256}");
            cluster.isChanged("--max-txn-ops=256");
        });
    }

    @Test
    void aLabelReachesAllPodsWithoutARestart() {
        play(false, "3.6.18", cluster -> {
            var processes = cluster.model().running(_ -> true);
            cluster.editSpec("pod", "{\"labels\": {\"team\": \"storage\"}}");
            cluster.isChanged("\"team\":\"storage\"");
            assertThat(cluster.model().running(_ -> true)).isEqualTo(processes);
        });
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Sampled
    void anImageThatCannotBePulledCostsOneMemberUntilItIsCorrected(boolean persistent) {
        play(persistent, "3.6.18", cluster -> {
            cluster.editSpec("image", "\"nonexistent/etcd:v3.6.18\"");
            tells(cluster, "Ready", "ErrImagePull", "correct it");
            assertThat(cluster.model().running(cluster.model()::canRead)).hasSizeGreaterThanOrEqualTo(2);
            cluster.editSpec("image", "null");
            cluster.converges(3);
        });
    }

    @ParameterizedTest
    @MethodSource("onVolumes")
    @Sampled
    void anImageWithAnotherReleaseReachesNoSecondMember(boolean persistent) {
        play(persistent, "3.6.18", cluster -> {
            cluster.runtime().contains("mirror/etcd:v3.6.20", "3.6.11");
            cluster.editSpec("repository", "\"mirror/etcd\"");
            cluster.version("3.6.20");
            tells(cluster, "Ready", "runs etcd 3.6.11", "should contain 3.6.20");
            assertThat(cluster.model().running(process -> process.release.patch() == 11))
                    .hasSize(1);
            cluster.editSpec("repository", "null");
            cluster.version("3.6.18");
            cluster.converges(3);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPinnedImageThatWasForgottenIsReportedByASingleMemberUntilItIsCorrected(boolean persistent) {
        play(EtcdUpgradeTest::cluster, cluster -> {
            cluster.version("3.6.18").editSpec("image", "\"mirror/etcd:v3.6.18\"");
            if (persistent) {
                cluster.withStorage().createOnVolumes(1);
            } else {
                cluster.create(1);
            }
            cluster.converges(1);

            cluster.version("3.6.20");

            tells(cluster, "Ready", "runs etcd 3.6.18", "should contain 3.6.20");
            assertThat(cluster.state().condition("Ready")).startsWith("False WrongVersion");
            assertThat(cluster.state().condition("Available")).startsWith("True");
            assertThat(message(cluster, "SpecAccepted")).contains("the members differ from the spec");
            cluster.editSpec("image", "\"mirror/etcd:v3.6.20\"");
            cluster.converges(1);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSingleMemberDoesNotSkipAnIntermediateReleaseThatCannotBePulled(boolean persistent) {
        play(EtcdUpgradeTest::cluster, cluster -> {
            cluster.runtime().lacks("3.5.37");
            if (persistent) {
                cluster.version("3.5.30").withStorage().createOnVolumes(1);
            } else {
                cluster.version("3.5.30").create(1);
            }
            cluster.converges(1);

            cluster.version("3.6.18");
            cluster.sim().pass(Duration.ofMinutes(8));
            assertThat(cluster.model().running(_ -> true)).isEmpty();
            assertThat(cluster.state().condition("Ready")).contains("3.5.37");

            cluster.editSpec("upgradePath", "[\"3.5.33\"]");
            cluster.converges(1);
        });
    }

    @Test
    void anImageOfALaterVersionExitsBeforeItJoinsAnOldCluster() {
        play(false, "3.4.23", cluster -> {
            cluster.runtime().contains("mirror/etcd:v3.5.37", "3.6.18");
            cluster.editSpec("repository", "\"mirror/etcd\"");
            cluster.version("3.5.37");
            tells(cluster, "Ready", "correct it");
            assertThat(cluster.model().running(cluster.model()::canRead)).hasSize(3);
            cluster.editSpec("repository", "null");
            cluster.converges(3);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.8.0", "3.5.37"})
    void aVersionThatCannotBeReachedChangesNothing(String version) {
        play(false, "3.7.5", cluster -> {
            var processes = cluster.model().running(_ -> true);
            cluster.version(version);
            tells(cluster, "SpecAccepted", version);
            assertThat(cluster.model().running(_ -> true)).isEqualTo(processes);
            cluster.version("3.7.5");
            cluster.converges(3);
        });
    }

    private static void tells(TestCluster cluster, String type, String... texts) {
        cluster.eventually(TOLD, type + " says " + String.join(", ", texts), () -> {
            String message = message(cluster, type);
            return Stream.of(texts).allMatch(message::contains);
        });
    }

    private static JsonObject resource(TestCluster cluster) {
        return cluster.kubernetes()
                .get(TestCluster.CLUSTERS + "/" + TestCluster.NAME)
                .orElseThrow();
    }

    private static String message(TestCluster cluster, String type) {
        return Json.objects(resource(cluster), "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals(type))
                .map(condition -> Json.text(condition, "message"))
                .findFirst()
                .orElse("");
    }

    // ---- mistakes that the checks find ----

    private static String mistake(UnaryOperator<Membership> memberships, UnaryOperator<ClusterVersion> versions) {
        var failure = catchThrowableOfType(
                SimulationFailure.class,
                () -> play(
                        sim -> TestCluster.deceived(
                                sim, TestCluster.shippedRole(), etcd -> new DeceivingEtcd(etcd, memberships, versions)),
                        cluster -> {
                            cluster.version("3.4.23").create(3);
                            cluster.converges(3);
                            cluster.isStable();
                            cluster.version("3.7.5");
                            cluster.converges(3);
                        }));
        return String.valueOf(failure);
    }

    @Test
    void anOperatorThatDoesNotWaitForTheClusterVersionIsFound() {
        assertThat(mistake(
                        seen -> seen,
                        version -> new ClusterVersion(Math.min(7, version.minor() + 1), version.downgrading())))
                .contains("runs in a cluster of version 3.");
    }

    @Test
    void anOperatorThatChangesTheLeaderFirstIsFound() {
        assertThat(mistake(EtcdUpgradeTest::withAnotherLeader, version -> version))
                .contains("R2", "was taken down while it was the leader");
    }

    private static Membership withAnotherLeader(Membership seen) {
        long other = seen.voters().stream()
                .map(Membership.Member::id)
                .filter(id -> id != seen.leader())
                .findFirst()
                .orElse(seen.leader());
        return new Membership(seen.clusterId(), other, seen.members());
    }
}
