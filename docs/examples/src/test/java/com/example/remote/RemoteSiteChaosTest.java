package com.example.remote;

import static com.example.remote.RemoteSiteOperator.SITE;

import com.example.remote.RemoteSiteOperator.RemoteSiteSpec;
import io.operatorlib.CustomObject;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/** A sample of each check's runs; {@code -Doperatorlib.sim.every=1} runs all. */
@Slow
class RemoteSiteChaosTest {

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        var scenario = ChaosScenario.ofFixture("remote-site", World::in, World::hub)
                .given(World.KUBECONFIG)
                .given(SITE, "shop", new RemoteSiteSpec("east", "default", "hello", "web:1", 1))
                .edit("another text", SITE, "shop", _ -> new RemoteSiteSpec("east", "default", "bye", "web:2", 2))
                .edit("no pods", SITE, "shop", spec -> new RemoteSiteSpec("east", "default", spec.text(), "web:2", 0))
                .eventually("the other cluster has what the site declares", RemoteSiteChaosTest::isAsDeclared);
        return Checks.tests(
                scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, 2)).every(5));
    }

    private static boolean isAsDeclared(World world) {
        Optional<RemoteSiteSpec> spec = world.hub().get(SITE, "shop").map(CustomObject::spec);
        return world.text().equals(spec.map(RemoteSiteSpec::text))
                && world.replicas() == spec.map(RemoteSiteSpec::replicas).orElse(0);
    }
}
