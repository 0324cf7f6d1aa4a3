package catalogue.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import catalogue.Variant;
import catalogue.library.Subject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Observed;
import io.operatorlib.testing.PlannedSteps;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import io.operatorlib.testing.upgrade.Upgrades;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The tests of the archetype. The test of CRD revisions is left out, because no schema changes. */
@ExtendWith(Variant.Resolver.class)
class LibraryTests {
    @Test
    void plansTheChild(Variant variant) {
        assertTrue(plansChild(Subject.of(variant)));
    }

    @Test
    void createsTheChild(Variant variant) {
        awaitChild(Subject.of(variant));
    }

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks(Variant variant) {
        return Checks.tests(withEdits(variant, Subject.of(variant)));
    }

    @Test
    void anUpgradeDisruptsNothing(Variant variant, @TempDir Path releases) {
        Upgrades.record(scenario(variant, Subject.released(variant)), releases.resolve("1.0.yaml"));
        Upgrades.verify(scenario(variant, Subject.of(variant)), releases);
    }

    private static <S> ChaosScenario<SimCluster> withEdits(Variant variant, Subject<S, ?> subject) {
        return scenario(variant, subject)
                .edit("change the field", subject.kind(), "hello", subject.edit())
                .edit("change it back", subject.kind(), "hello", subject.revert())
                .eventually("the " + subject.childType().getSimpleName() + " follows the spec", subject::followsSpec);
    }

    private static ChaosScenario<SimCluster> scenario(Variant variant, Subject<?, ?> subject) {
        return ChaosScenario.ofOperator("operator", subject.operator())
                .setup((sim, cluster, choice) -> SimulatedWorkloads.addTo(cluster))
                .given(variant.file("example.yaml"));
    }

    private static <S, C extends KubernetesObject> boolean plansChild(Subject<S, C> subject) {
        var seen = Observed.of(subject.kind(), "default", "hello", subject.example())
                .build();
        var planned = PlannedSteps.of(subject.reconciler().apply(seen));
        return subject.shows()
                .apply(subject.example())
                .test(planned.objects(subject.childType()).get(0));
    }

    private static <S> void awaitChild(Subject<S, ?> subject) {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, ports -> subject.operator().get());
            cluster.create(subject.kind(), "hello", subject.example());
            sim.eventually(Duration.ofMinutes(1), "the child exists", () -> subject.followsSpec(cluster));
        }
    }
}
