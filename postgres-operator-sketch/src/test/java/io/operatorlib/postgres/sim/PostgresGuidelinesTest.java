package io.operatorlib.postgres.sim;

import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.OperatorContract;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/** The PostgreSQL operator, as it is installed with two replicas, under the operator guidelines and beside its neighbours. */
@Slow
@Sampled
class PostgresGuidelinesTest extends OperatorContract<TestCluster> {
    private static final String UPGRADE = "image 15.9";

    /** The longest time without a primary that counts as serving. */
    private static final Duration SWITCHOVER = Duration.ofSeconds(10);

    private final InstallManifestRbac role = TestCluster.shippedRole();

    @Override
    protected ChaosScenario<TestCluster> scenario() {
        return ChaosScenario.ofFixture(
                        "postgres-guidelines", sim -> TestCluster.elected(sim, role), TestCluster::cluster)
                .leaderElection(TestCluster.LEASE)
                .setup((_, cluster, _) -> cluster.create(2))
                .destructiveEdit(UPGRADE, cluster -> cluster.changeImage("postgres:15.9"))
                // it has the position in the log at which the last primary ended
                .ignoreField("configmaps", "data.notice")
                .quietFor(Duration.ofMinutes(1))
                .eventually("as many instances as desired serve, and clients can write", TestCluster::isWhole);
    }

    @Override
    protected List<String> versionPath() {
        return List.of(UPGRADE);
    }

    @Override
    protected Optional<Path> installManifest() {
        return Optional.of(Path.of("deploy/install.yaml"));
    }

    @Override
    protected List<String> earlierManifests() {
        return List.of("""
                {"apiVersion": "postgres.operatorlib.io/v1alpha1", "kind": "PostgresCluster",
                 "metadata": {"name": "old", "namespace": "default"}, "spec": {"replicas": 1}}""");
    }

    @Override
    protected ChaosScenario<TestCluster> conversionScenario() {
        return ChaosScenario.ofFixture(
                        "postgres-converting", sim -> TestCluster.converting(sim, role), TestCluster::cluster)
                .eventually(
                        "clusters are served",
                        test -> test.cluster().get(TestCluster.CLUSTERS).isPresent());
    }

    @Override
    protected Optional<Predicate<TestCluster>> applicationServes() {
        return Optional.of(cluster -> cluster.world().hadPrimaryWithin(SWITCHOVER));
    }

    @Override
    protected Chaos chaos() {
        return Chaos.of(1).every(Samples.size(400, 100)).over(Duration.ofMinutes(2));
    }
}
