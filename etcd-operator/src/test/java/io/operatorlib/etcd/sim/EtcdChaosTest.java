package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/**
 * Seeded fault injection with the operator, its shipped role, and the model of etcd: one seed of each scenario in the gate,
 * several with {@code -Plarge}, and thousands with {@code -Pnightly}.
 */
@LargeOnly
@Sampled
class EtcdChaosTest {
    /** Two observations of etcd. The longer scenarios would find slower periodic writes. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    private final InstallManifestRbac role = TestCluster.shippedRole();

    @Slow
    @Test
    void aResizedClusterRecoversFromAllFaults() {
        var chaos = seeds(16).faults(6).edits(2).over(Duration.ofMinutes(22));
        play(chaos, EtcdScenarios.resized(role));
    }

    @Test
    void aClusterOnVolumesRecoversFromAllFaults() {
        var chaos = seeds(8).faults(8).edits(3).over(Duration.ofMinutes(22));
        play(chaos, EtcdScenarios.onVolumes(role));
    }

    @Test
    void aClusterWithTheDefaultsStaysProtectedUnderFaults() {
        var chaos = seeds(6).faults(5).edits(4).over(Duration.ofMinutes(2));
        System.out.println(
                chaos.play(EtcdScenarios.withDefaults(role).quietFor(QUIET)).line());
    }

    @Test
    void aClusterThatIsRepeatedlyRecreatedRecoversFromAllFaults() {
        var chaos = seeds(6).faults(8).edits(4).over(Duration.ofMinutes(22));
        play(chaos, EtcdScenarios.madeAgain(role));
    }

    @Test
    void aClusterWithTwoOperatorReplicasRecoversFromAllFaults() {
        var chaos = seeds(4).faults(8).edits(2).over(Duration.ofMinutes(22));
        play(chaos, EtcdScenarios.elected(role));
    }

    @Test
    void aClusterThatIsUpgradedAndChangedRecoversFromAllFaults() {
        var chaos = seeds(6).faults(6).edits(5).over(Duration.ofMinutes(22));
        play(chaos, EtcdScenarios.changed(role));
    }

    @Slow
    @Test
    void aClusterOnVolumesThatIsUpgradedAndChangedRecoversFromAllFaults() {
        var chaos = seeds(6).faults(6).edits(5).over(Duration.ofMinutes(22));
        play(chaos, EtcdScenarios.changedOnVolumes(role));
    }

    @Test
    void aClusterWithBackupsRecoversFromAllFaults() {
        var chaos = seeds(6).faults(8).edits(3).over(Duration.ofMinutes(22));
        play(chaos, BackupScenario.of(role));
    }

    /** All within one minute, so that most faults hit a rollout. */
    @Test
    void aRolloutRecoversFromFaults() {
        var chaos = seeds(12).faults(4).edits(2).over(Duration.ofMinutes(1));
        System.out.println(
                chaos.play(EtcdScenarios.upgraded(role).quietFor(QUIET)).line());
    }

    @Test
    void aChangeOfTheStorageRecoversFromFaults() {
        var chaos = seeds(8).faults(4).edits(3).over(Duration.ofMinutes(2));
        System.out.println(chaos.play(EtcdScenarios.movedToOtherStorage(role).quietFor(QUIET))
                .line());
    }

    @Test
    void aClusterWhoseClaimsAreDeletedLosesNoWrite() {
        var chaos = seeds(8).faults(6).edits(3).over(Duration.ofMinutes(3));
        System.out.println(chaos.play(EtcdScenarios.withDeletedClaims(role).quietFor(QUIET))
                .line());
    }

    @Test
    void theReplacementOfCorruptMembersRecoversFromFaults() {
        var chaos = seeds(8).faults(5).edits(1).over(Duration.ofMinutes(2));
        System.out.println(
                chaos.play(EtcdScenarios.corrupted(role).quietFor(QUIET)).line());
    }

    @Test
    void aRestoreRecoversFromFaults() {
        var chaos = seeds(8).faults(4).edits(1).over(Duration.ofMinutes(1));
        System.out.println(chaos.play(RestoreScenario.of(role).quietFor(QUIET)).line());
    }

    private static Chaos seeds(int large) {
        return Chaos.of(Samples.size(Chaos.SEEDS, 1, large));
    }

    private static void play(Chaos chaos, ChaosScenario<TestCluster> scenario) {
        var report = chaos.play(scenario);
        System.out.println(report.line());
        System.out.println(report.table());
        assertThat(report.shortest()).isGreaterThanOrEqualTo(Duration.ofMinutes(30));
    }
}
