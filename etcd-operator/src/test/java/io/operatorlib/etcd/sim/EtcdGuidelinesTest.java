package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.coreos.conversion.CoreOsManifests;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.OperatorContract;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/** The etcd operator and the seven operator guidelines of CoreOS, and its neighbours. */
@LargeOnly
@Sampled
class EtcdGuidelinesTest extends OperatorContract<TestCluster> {
    private static final String UPGRADE = "version 3.7.5";

    private final InstallManifestRbac role = TestCluster.shippedRole();

    @Override
    protected ChaosScenario<TestCluster> scenario() {
        return EtcdScenarios.ofThree(role)
                .edit("size 4", cluster -> cluster.resize(4))
                .destructiveEdit(UPGRADE, cluster -> cluster.version("3.7.5"));
    }

    /** Two replicas of the operator, and a cluster on volumes. */
    private ChaosScenario<TestCluster> installed() {
        return ChaosScenario.ofFixture(
                        "etcd-installed",
                        sim -> TestCluster.elected(sim, role).withBudgets().withStorage(),
                        TestCluster::kubernetes)
                .leaderElection(TestCluster.LEASE)
                .setup((_, cluster, _) -> cluster.createOnVolumes(1))
                .edit("size 2", cluster -> cluster.resize(2))
                .eventually("the cluster is complete", TestCluster::isComplete);
    }

    private ChaosScenario<TestCluster> backedUp() {
        return BackupScenario.of(role);
    }

    /** What a snapshot has depends on when it is taken. */
    private ChaosScenario<TestCluster> restored() {
        return RestoreScenario.of(role).ignoreField("etcdbackups", "status.snapshot");
    }

    @Test
    @Slow
    void itGetsAlongWithItsNeighboursWithAStandbyVolumesBackupsAndRestores() {
        for (var scenario : List.of(installed(), backedUp(), restored())) {
            var report = chaos().neighbours(scenario.quietFor(Duration.ofMinutes(1)));
            System.out.println(report.line());
            assertThat(report.seeds()).isPositive();
        }
    }

    @Override
    protected List<String> versionPath() {
        return List.of(UPGRADE);
    }

    @Override
    protected Optional<Path> installManifest() {
        return Optional.of(Path.of("deploy/install.yaml"));
    }

    /** The manifests that CoreOS documented, except those with types that the schema refuses. */
    @Override
    protected List<String> earlierManifests() {
        return CoreOsManifests.all().stream()
                .filter(CoreOsManifests.Manifest::typed)
                .map(manifest -> manifest.named(manifest.name()).toString())
                .toList();
    }

    @Override
    protected ChaosScenario<TestCluster> conversionScenario() {
        return EtcdScenarios.converting(role);
    }

    @Override
    protected Optional<Predicate<TestCluster>> applicationServes() {
        return Optional.of(cluster -> cluster.state().serves());
    }

    @Override
    protected Chaos chaos() {
        return Chaos.of(Samples.size(Chaos.SEEDS, 1, 10))
                .every(Samples.size("operatorlib.guidelines.every", 144, 36))
                .over(Duration.ofMinutes(30));
    }
}
