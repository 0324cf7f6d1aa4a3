package io.operatorlib.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.engine.places.LargeCalls;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LargeCallsTest {
    private static final long MIB = 1 << 20;

    private final LargeCalls calls = new LargeCalls(192 * MIB);

    @Test
    void largeCallsWaitForEachOtherWhileSmallOnesPass() {
        assertThat(calls.tryBegin("a", 90 * MIB, 0)).isTrue();

        assertThat(calls.tryBegin("b", 20 * MIB, 0)).isFalse();
        assertThat(calls.tryBegin("small", MIB, 0)).isTrue();
        calls.end(MIB);
        calls.end(90 * MIB);

        assertThat(calls.tryBegin("b", 20 * MIB, 0)).isTrue();
        assertThat(calls.tryBegin("c", 20 * MIB, 0)).isTrue();
        assertThat(calls.tryBegin("d", 20 * MIB, 0)).isFalse();
    }

    @Test
    void theFirstRefusedCallKeepsItsTurnUntilItStopsAsking() {
        assertThat(calls.tryBegin("a", 10 * MIB, 0)).isTrue();
        assertThat(calls.tryBegin("largest", 90 * MIB, 0)).isFalse();

        assertThat(calls.tryBegin("b", 10 * MIB, LargeCalls.RECHECK.toNanos())).isFalse();
        assertThat(calls.tryBegin("b", 10 * MIB, Duration.ofSeconds(3).toNanos()))
                .isTrue();
    }
}
