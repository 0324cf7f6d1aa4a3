package io.operatorlib.etcd.sim;

import io.operatorlib.etcd.legacy.CoreOsManifests;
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

/** The etcd operator and the seven operator guidelines of CoreOS. */
@Sampled
class EtcdGuidelinesTest extends OperatorContract<TestCluster> {
    private static final String UPGRADE = "version 3.7.3";

    private final InstallManifestRbac role = TestCluster.shippedRole();

    @Override
    protected ChaosScenario<TestCluster> scenario() {
        return EtcdScenarios.ofThree(role)
                .edit("size 4", cluster -> cluster.resize(4))
                .destructiveEdit(UPGRADE, cluster -> cluster.version("3.7.3"));
    }

    @Override
    protected List<String> versionPath() {
        return List.of(UPGRADE);
    }

    @Override
    protected Optional<Path> installManifest() {
        return Optional.of(Path.of("deploy/install.yaml"));
    }

    /** All manifests that CoreOS documented, except those with types that the schema refuses. */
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
                .every(Samples.size(72, 12))
                .over(Duration.ofMinutes(Samples.size(5, 30)));
    }
}
