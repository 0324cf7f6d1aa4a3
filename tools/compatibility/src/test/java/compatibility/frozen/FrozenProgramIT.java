package compatibility.frozen;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The part of {@link FrozenProgramTest} that starts processes. */
class FrozenProgramIT {
    @Test
    void itRunsOnALocalClusterAsItWasCompiledAgainstTheEarlierVersion() throws Exception {
        assertThat(FrozenProgramTest.runCompiledTests(FrozenProgramTest.STARTS_PROCESSES::equals))
                .isOne();
    }
}
