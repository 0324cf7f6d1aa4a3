package testsupport;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class PrerequisitesTest {
    @Test
    void aMissingProgramSkipsTheTest() {
        assertThatThrownBy(() -> Prerequisites.end("etcd", false))
                .isInstanceOf(TestAbortedException.class)
                .hasMessage("this test needs etcd");
    }

    @Test
    void aMissingProgramFailsTheTestInCi() {
        assertThatThrownBy(() -> Prerequisites.end("etcd", true))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("needs etcd");
    }

    @Test
    void onJava17ATestOfTheFirstTierCannotStartAProgram() {
        boolean guarded = Runtime.version().feature() == 17;
        assertThatThrownBy(() -> Command.of("no-such-program").start())
                .hasStackTraceContaining(
                        guarded ? "NAME_A_TEST_THAT_STARTS_A_PROGRAM_IT_OR_E2E" : "Cannot run program");
    }
}
