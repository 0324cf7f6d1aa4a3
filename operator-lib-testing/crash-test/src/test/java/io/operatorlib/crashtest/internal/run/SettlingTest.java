package io.operatorlib.crashtest.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.ObjectId;
import java.time.Duration;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class SettlingTest {
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final Field FIELD = new Field(new ObjectId("", "G", "", "a", 1), "status.count");

    private final Settling settling = new Settling();

    private int samplesUntilSettled(IntPredicate changes, IntPredicate busy) {
        int samples = 0;
        for (; samples < 1000 && !settling.quietFor(QUIET); samples++) {
            settling.sample(changes.test(samples) ? List.of(FIELD) : List.of(), busy.test(samples));
        }
        return samples;
    }

    @Test
    void aChangeRestartsTheWait() {
        assertThat(samplesUntilSettled(at -> at == 8, _ -> false)).isEqualTo(19);
        assertThat(settling.changedWithin(QUIET)).isEmpty();
    }

    @Test
    void waitingForACpuIsNotQuietTime() {
        assertThat(samplesUntilSettled(_ -> false, at -> at < 100)).isEqualTo(110);
    }

    @Test
    void anOperatorThatSpinsSettlesInTheEnd() {
        assertThat(samplesUntilSettled(_ -> false, _ -> true)).isEqualTo(210);
    }

    @Test
    void aPeriodicFieldIsNamedAndEndsTheWait() {
        assertThat(samplesUntilSettled(at -> at % 5 == 0, _ -> false)).isEqualTo(56);
        assertThat(settling.changedWithin(QUIET)).containsExactly(FIELD);
    }
}
