package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import testsupport.LibraryInternals;
import testsupport.StaticCheck;

@StaticCheck
class PostgresArchitectureTest {
    @Test
    void theTestThatUsersCopyNeedsOnlyPublicApi() {
        assertThat(LibraryInternals.findUses(PostgresChecksTest.class, "io.operatorlib.postgres"))
                .isEmpty();
    }
}
