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
}
