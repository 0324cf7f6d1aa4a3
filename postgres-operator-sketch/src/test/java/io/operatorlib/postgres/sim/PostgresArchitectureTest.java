package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import testsupport.LibraryInternals;

class PostgresArchitectureTest {
    /** The model of containers runs in the kit's kubelet, which is internal. */
    private static final String KUBELET_IN_FIXTURE =
            ".*<io[.]operatorlib[.]testing[.]cluster[.]internal[.](kubelet|runtime|controllers)[.].*"
                    + " in [(](SimulatedPostgres|ModelInstances|ModelVolumes)[.]java:[0-9]+[)]";

    @Test
    void theTestThatUsersCopyNeedsOnlyPublicApi() {
        assertThat(LibraryInternals.findUses(PostgresChecksTest.class, "io.operatorlib.postgres"))
                .filteredOn(use -> !use.matches(KUBELET_IN_FIXTURE))
                .isEmpty();
    }
}
