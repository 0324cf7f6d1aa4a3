package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.ChaosTest;
import java.time.Duration;

/**
 * Seeded fault injection with the operator, its shipped role, and the model of etcd: a sample of seeds in a normal
 * build, and thousands with {@code -Pnightly}.
 */
class EtcdChaosTest {
    /** Two observations of etcd. The longer scenarios would find slower periodic writes. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    private final InstallManifestRbac role = TestCluster.shippedRole();

    @ChaosTest(seeds = 16, faults = 6, edits = 2, minutes = 22)
    void aResizedClusterRecoversFromAllFaults(Chaos chaos) {
        play(chaos, EtcdScenarios.resized(role));
    }

    @ChaosTest(seeds = 8, faults = 8, edits = 3, minutes = 22)
    void aClusterOnVolumesRecoversFromAllFaults(Chaos chaos) {
        play(chaos, EtcdScenarios.onVolumes(role));
    }

    @ChaosTest(seeds = 6, faults = 8, edits = 4, minutes = 22)
    void aClusterThatIsRepeatedlyRecreatedRecoversFromAllFaults(Chaos chaos) {
        play(chaos, EtcdScenarios.madeAgain(role));
    }

    @ChaosTest(seeds = 4, faults = 8, edits = 2, minutes = 22)
    void aClusterWithTwoOperatorReplicasRecoversFromAllFaults(Chaos chaos) {
        play(chaos, EtcdScenarios.elected(role));
    }

    @ChaosTest(seeds = 6, faults = 6, edits = 5, minutes = 22)
    void aClusterThatIsUpgradedAndChangedRecoversFromAllFaults(Chaos chaos) {
        play(chaos, EtcdScenarios.changed(role));
    }

    @ChaosTest(seeds = 6, faults = 6, edits = 5, minutes = 22)
    void aClusterOnVolumesThatIsUpgradedAndChangedRecoversFromAllFaults(Chaos chaos) {
        play(chaos, EtcdScenarios.changedOnVolumes(role));
    }

    @ChaosTest(seeds = 6, faults = 8, edits = 3, minutes = 22)
    void aClusterWithBackupsRecoversFromAllFaults(Chaos chaos) {
        play(chaos, BackupScenario.of(role));
    }

    /** All within one minute, so that most faults hit a rollout. */
    @ChaosTest(seeds = 12, faults = 4, edits = 2, minutes = 1)
    void aRolloutRecoversFromFaults(Chaos chaos) {
        System.out.println(
                chaos.play(EtcdScenarios.upgraded(role).quietFor(QUIET)).line());
    }

    @ChaosTest(seeds = 8, faults = 4, edits = 1, minutes = 1)
    void aRestoreRecoversFromFaults(Chaos chaos) {
        System.out.println(chaos.play(RestoreScenario.of(role).quietFor(QUIET)).line());
    }

    private static void play(Chaos chaos, ChaosScenario<TestCluster> scenario) {
        var report = chaos.play(scenario);
        System.out.println(report.line());
        System.out.println(report.table());
        assertThat(report.shortest()).isGreaterThanOrEqualTo(Duration.ofMinutes(30));
    }
}
