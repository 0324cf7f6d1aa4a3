package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The JVM refuses a module path on which two jars have the same package. */
class SplitPackagesIT {
    @Test
    void noPackageIsInTwoJars() {
        List<Path> jars =
                Jars.todayWithAllModules().stream().filter(Jars::isProduct).toList();

        assertThat(jars).map(Jars::artifactId).contains("operator-lib-simulation", "operator-lib-local-cluster");
        assertThat(jars.stream()
                        .flatMap(jar -> ModuleFinder.of(jar).findAll().stream())
                        .flatMap(module -> module.descriptor().packages().stream()))
                .doesNotHaveDuplicates();
    }
}
