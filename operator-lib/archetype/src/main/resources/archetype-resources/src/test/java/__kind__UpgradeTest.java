package ${package};

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import io.operatorlib.testing.upgrade.Upgrades;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ${kind}UpgradeTest {
    private static final Path RELEASES = Path.of("releases");

    /** Today's operator on the objects of each release. When you release, run "mvn test -Drelease=1.0", and commit the file. */
    @Test
    void anUpgradeDisruptsNothing() {
        var scenario = ChaosScenario.ofOperator("${artifactId}", ${kind}Operator::operator)
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(Path.of("example.yaml"));
        String release = System.getProperty("release");
        if (release != null) {
            Upgrades.record(scenario, RELEASES.resolve(release + ".yaml"));
        }
        // delete this line after the first release, so that a lost folder fails the test
        assumeTrue(Files.exists(RELEASES), "no release is recorded yet");
        Upgrades.verify(scenario, RELEASES);
    }
}
