package io.operatorlib.etcd.sim.integrity;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Somebody deletes the volume claims of running members. The model of etcd checks that no acknowledged write is lost. */
@LargeOnly
class DeletedClaimsTest {
    private static final CrashSample CRASHES = new CrashSample(97, 23);
    private static final String CLASS = "/apis/storage.k8s.io/v1/storageclasses";

    /** Shorter than the operator's grace. */
    private static final Duration A_MOMENT = Duration.ofSeconds(5);

    static List<Arguments> nextSteps() {
        List<Named<Consumer<TestCluster>>> steps = List.of(
                Named.of("nothing", _ -> {}),
                Named.of("an edit", cluster -> cluster.editSpec("options", "{\"maxTxnOps\":256}")),
                Named.of("an upgrade", cluster -> cluster.version("3.7.5")),
                Named.of("a hibernation", DeletedClaimsTest::hibernateAndResume));
        var cases = new ArrayList<Arguments>();
        List.of(1, 3).forEach(size -> steps.forEach(step -> cases.add(Arguments.of(size, step))));
        return cases;
    }

    @Test
    void aClusterWhoseClaimsWereDeletedHibernatesWithItsData() {
        try (var sim = Sim.seeded(1)) {
            play(sim, 3, DeletedClaimsTest::hibernateAndResume);
        }
    }

    @ParameterizedTest(name = "{0} members, then {1}")
    @MethodSource("nextSteps")
    void eachMemberEndsOnANewClaim(int size, Consumer<TestCluster> next) {
        try (var sim = Sim.seeded(1)) {
            play(sim, size, next);
        }
    }

    @ParameterizedTest(name = "{0} members, then {1}")
    @MethodSource("nextSteps")
    @Slow
    void eachMemberEndsOnANewClaimAfterAFaultAtEachWrite(int size, Consumer<TestCluster> next) {
        var report = CRASHES.run("deleted claims", 1, sim -> play(sim, size, next));
        System.out.println(FaultReport.summary(List.of(report)));
        assertThat(report.orThrow().failures()).isEmpty();
    }

    @Test
    void theClaimsAreNamedAtOnceAndTheClusterStaysReadyWhileItsMembersMove() {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole()).withStorage();
            cluster.volumes("1Gi", null);
            cluster.create(3);
            cluster.editSpec("storage", "{\"persistent\":{\"retention\":\"Retain\"}}");
            cluster.converges(3);
            var old = cluster.faults().deleteAllClaims();

            sim.pass(Duration.ofSeconds(1));
            for (String type : List.of("ClaimsIntact", "VolumesRetained")) {
                assertThat(cluster.state().condition(type))
                        .startsWith("False ClaimTerminating")
                        .contains(old);
            }
            var events = cluster.kubernetes().list("/api/v1/namespaces/default/events");
            assertThat(events)
                    .filteredOn(event -> Json.text(event, "reason").equals("ClaimTerminating"))
                    .singleElement()
                    .satisfies(event ->
                            assertThat(event.toString()).contains("Warning").contains(old));
            sim.pass(A_MOMENT);
            assertThat(cluster.kubernetes().list(TestCluster.PODS)).hasSize(3);

            sim.always(
                    "it is ready",
                    () -> assertThat(cluster.state().condition("Ready")).startsWith("True"));
            arrives(cluster, old);
            cluster.isStable();
            assertThat(cluster.state().condition("ClaimsIntact")).isEmpty();
            assertThat(cluster.state().condition("VolumesRetained")).startsWith("True");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void withoutAFreeVolumeThePodsOutlastEveryEditAndTheStatusSaysWhy(int size) {
        try (var sim = Sim.seeded(1)) {
            var cluster = start(sim, size);
            var pods = pods(cluster);
            var storageClass = cluster.kubernetes().get(CLASS + "/fixed").orElseThrow();
            storageClass.add("metadata", Json.parse("{name: fixed}"));
            cluster.kubernetes().delete(CLASS + "/fixed");
            var old = cluster.faults().deleteAllClaims();
            List<Runnable> edits = List.of(
                    () -> {},
                    () -> cluster.editSpec("options", "{\"maxTxnOps\":256}"),
                    () -> cluster.version("3.7.5"),
                    () -> cluster.resize(0));

            for (var edit : edits) {
                edit.run();
                sim.pass(Duration.ofMinutes(3));
                assertThat(pods(cluster)).containsAll(pods);
                assertThat(cluster.state().condition("Ready")).contains("of the class fixed is not bound yet");
                assertThat(cluster.state().condition("Available")).startsWith("True");
            }

            cluster.kubernetes().create(CLASS, storageClass.toString());
            cluster.eventually(TestCluster.CONVERGED, "it hibernates with all volumes", cluster::isComplete);
            cluster.resize(size);
            arrives(cluster, old);
        }
    }

    @Slow
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aPausedClusterOnlyWarns(int size) {
        try (var sim = Sim.seeded(1)) {
            var cluster = start(sim, size);
            var pods = pods(cluster);
            cluster.editSpec("paused", "true");
            var old = cluster.faults().deleteAllClaims();
            sim.pass(Duration.ofMinutes(2));

            assertThat(cluster.state().condition("ClaimsIntact")).contains("spec.paused");
            assertThat(pods(cluster)).isEqualTo(pods);
            cluster.editSpec("paused", "null");
            arrives(cluster, old);
        }
    }

    @Test
    void aRefusedEditDoesNotHoldUpTheMove() {
        try (var sim = Sim.seeded(1)) {
            var cluster = start(sim, 1);
            cluster.editSpec("options", "{\"flags\":{\"no-such-flag\":\"1\"}}");
            cluster.eventually(
                    A_MOMENT,
                    "it is refused",
                    () -> cluster.state().condition("SpecAccepted").startsWith("False"));
            arrives(cluster, cluster.faults().deleteAllClaims());
        }
    }

    @Test
    void aClusterThatShrinksKeepsTheMemberWhoseClaimStays() {
        try (var sim = Sim.seeded(1)) {
            var cluster = start(sim, 3);
            String leader = cluster.model()
                    .leader(cluster.state().newest())
                    .orElseThrow()
                    .flags
                    .name();
            String kept = cluster.state().listed().stream()
                    .filter(name -> !name.equals(leader))
                    .findFirst()
                    .orElseThrow();
            cluster.state().listed().stream()
                    .filter(name -> !name.equals(kept))
                    .forEach(name -> cluster.kubernetes().delete(TestCluster.CLAIMS + "/" + name));
            cluster.resize(1);

            cluster.converges(1);
            assertThat(cluster.state().listed()).containsExactly(kept);
        }
    }

    @Test
    void aLearnerWhoseClaimIsDeletedBeforeItsFirstStartIsReplaced() {
        try (var sim = Sim.seeded(1)) {
            var cluster = start(sim, 1);
            var storageClass = cluster.kubernetes().get(CLASS + "/fixed").orElseThrow();
            storageClass.add("metadata", Json.parse("{name: fixed}"));
            cluster.kubernetes().delete(CLASS + "/fixed");
            cluster.faults().deleteAllClaims();
            sim.pass(Duration.ofMinutes(1));

            var old = cluster.faults().deleteAllClaims();
            assertThat(old).hasSize(2);
            sim.pass(A_MOMENT);
            cluster.kubernetes().create(CLASS, storageClass.toString());
            arrives(cluster, old);
        }
    }

    @Test
    void aHibernationDoesNotCountOnVolumesThatHaveLostTheirContent() {
        try (var sim = Sim.seeded(1)) {
            var cluster = start(sim, 3);
            var members = cluster.model().running(_ -> true);
            String last = members.get(0).flags.name();
            cluster.kubernetes().delete(TestCluster.CLAIMS + "/" + last);
            members.subList(1, 3).forEach(cluster.faults()::emptyVolume);
            sim.pass(Duration.ofMinutes(1));

            cluster.resize(0);
            sim.pass(Duration.ofMinutes(1));
            assertThat(cluster.state().condition("Ready")).contains("QuorumLost", "member: " + last);
        }
    }

    @Test
    void theClusterCanBeDeleted() {
        try (var sim = Sim.seeded(1)) {
            var cluster = start(sim, 3);
            cluster.faults().deleteAllClaims();
            sim.pass(A_MOMENT);
            cluster.deleteResource();
            cluster.isGone();
        }
    }

    private static void play(Sim sim, int size, Consumer<TestCluster> next) {
        var cluster = start(sim, size);
        cluster.injectFaultsFromHere();
        var old = cluster.faults().deleteAllClaims();
        sim.pass(A_MOMENT);
        next.accept(cluster);
        arrives(cluster, old);
        assertThat(cluster.state().listed()).hasSize(size);
    }

    private static TestCluster start(Sim sim, int size) {
        var cluster = new TestCluster(sim, TestCluster.shippedRole()).withStorage();
        cluster.volumes("1Gi", "fixed");
        cluster.create(size);
        cluster.converges(size);
        return cluster;
    }

    private static void hibernateAndResume(TestCluster cluster) {
        int size = cluster.state().listed().size();
        cluster.resize(0);
        cluster.eventually(TestCluster.CONVERGED, "it hibernates with all volumes", cluster::isComplete);
        assertThat(cluster.state().listed()).hasSize(size);
        cluster.resize(size);
    }

    private static void arrives(TestCluster cluster, Set<String> old) {
        cluster.eventually(
                TestCluster.CONVERGED,
                "each member has a new claim",
                () -> cluster.isComplete()
                        && Collections.disjoint(cluster.state().listed(), old));
    }

    private static List<String> pods(TestCluster cluster) {
        return cluster.kubernetes().list(TestCluster.PODS).stream()
                .map(Json::uid)
                .toList();
    }
}
