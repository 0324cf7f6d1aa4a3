package io.operatorlib.etcd.sim.integrity;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Samples;
import testsupport.Slow;

/** Changes of the storage on the model of etcd, which checks that no acknowledged write is lost. */
@LargeOnly
class EtcdStorageTest {
    private static final CrashSample CRASHES = new CrashSample(97, 23);

    static List<Named<Consumer<TestCluster>>> changes() {
        return Samples.everyNth(
                2,
                List.of(
                        Named.of("larger volumes", cluster -> {
                            onVolumes(cluster, 3);
                            var pods = pods(cluster);
                            cluster.volumes("2Gi", null);
                            arrives(cluster, 3);
                            assertThat(pods(cluster)).isEqualTo(pods);
                        }),
                        Named.of("another class", cluster -> {
                            onVolumes(cluster, 3);
                            cluster.volumes("1Gi", "fixed");
                            arrives(cluster, 3);
                        }),
                        Named.of("one member gets a volume", cluster -> {
                            cluster.create(1);
                            cluster.converges(1);
                            cluster.injectFaultsFromHere();
                            cluster.volumes("1Gi", null);
                            arrives(cluster, 1);
                        }),
                        Named.of("one member gets a smaller volume, and then none", cluster -> {
                            onVolumes(cluster, 1);
                            cluster.volumes("512Mi", null);
                            arrives(cluster, 1);
                            cluster.noVolumes();
                            arrives(cluster, 1);
                        })));
    }

    @ParameterizedTest
    @MethodSource("changes")
    @Slow
    void aChangeIsCompletedAfterAFaultAtEachWrite(Consumer<TestCluster> change) {
        var report = CRASHES.run("storage", 1, sim -> {
            var cluster = cluster(sim);
            change.accept(cluster);
            cluster.isStable();
        });
        System.out.println(FaultReport.summary(List.of(report)));
        assertThat(report.orThrow().failures()).isEmpty();
    }

    @Test
    void aClassThatCannotExpandIsNamedAndHoldsUpNoRepair() {
        try (var sim = Sim.seeded(1)) {
            var cluster = cluster(sim);
            cluster.volumes("1Gi", "fixed");
            cluster.create(3);
            cluster.converges(3);
            var pods = pods(cluster);
            cluster.expectRefusedExpansion();
            cluster.volumes("2Gi", "fixed");
            sim.pass(Duration.ofMinutes(20));
            assertThat(Stream.of("SpecAccepted", "VolumesExpanded").map(cluster.state()::condition))
                    .allMatch(text -> text.startsWith("False") && text.contains("allowVolumeExpansion"));
            assertThat(cluster.state().condition("Available")).startsWith("True");
            assertThat(pods(cluster)).isEqualTo(pods);

            var members = cluster.state().listed();
            cluster.kubernetes()
                    .delete(TestCluster.PODS + "/" + members.iterator().next());
            sim.pass(Duration.ofSeconds(30));
            assertThat(cluster.model().running(cluster.model()::canRead)).hasSize(3);

            cluster.volumes("1Gi", "fixed");
            arrives(cluster, 3);
            assertThat(cluster.state().listed())
                    .as("going back replaces nobody")
                    .isEqualTo(members);

            cluster.volumes("2Gi", "fixed");
            sim.pass(Duration.ofMinutes(1));
            cluster.kubernetes()
                    .patch("/apis/storage.k8s.io/v1/storageclasses/fixed", "{\"allowVolumeExpansion\":true}");
            arrives(cluster, 3);
            assertThat(cluster.state().listed()).isEqualTo(members);
        }
    }

    @Test
    void aClassThatDoesNotExistCostsNoMember() {
        try (var sim = Sim.seeded(1)) {
            var cluster = cluster(sim);
            onVolumes(cluster, 1);
            var pods = pods(cluster);
            cluster.volumes("1Gi", "misspelt");
            sim.pass(Duration.ofSeconds(30));
            assertThat(cluster.state().condition("Ready")).startsWith("False").contains("misspelt");
            cluster.volumes("1Gi", null);
            arrives(cluster, 1);
            assertThat(pods(cluster)).isEqualTo(pods);
        }
    }

    @Test
    void aHibernatedClusterGrowsAtOnceAndChangesItsClassWhenItIsResumed() {
        try (var sim = Sim.seeded(1)) {
            var cluster = cluster(sim);
            onVolumes(cluster, 1);
            var members = cluster.state().listed();
            cluster.resize(0);
            cluster.eventually(TestCluster.CONVERGED, "it hibernates", cluster::isComplete);
            cluster.volumes("2Gi", null);
            cluster.eventually(TestCluster.CONVERGED, "the volume grows", cluster.state()::hasDeclaredVolumes);
            cluster.volumes("2Gi", "fixed");
            cluster.isStable();
            assertThat(pods(cluster)).isEmpty();
            assertThat(cluster.state().listed()).isEqualTo(members);
            cluster.resize(1);
            arrives(cluster, 1);
        }
    }

    private static TestCluster cluster(Sim sim) {
        return new TestCluster(sim, TestCluster.shippedRole()).withStorage();
    }

    private static void onVolumes(TestCluster cluster, int size) {
        cluster.createOnVolumes(size);
        cluster.converges(size);
        cluster.injectFaultsFromHere();
    }

    private static void arrives(TestCluster cluster, int size) {
        cluster.eventually(
                TestCluster.CONVERGED,
                size + " members have the declared storage",
                () -> cluster.isComplete() && cluster.state().hasDeclaredVolumes());
    }

    private static List<String> pods(TestCluster cluster) {
        return cluster.kubernetes().list(TestCluster.PODS).stream()
                .map(Json::uid)
                .toList();
    }
}
