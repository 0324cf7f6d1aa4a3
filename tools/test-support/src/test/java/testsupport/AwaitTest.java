package testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AwaitTest {
    private Duration now = Duration.ZERO;
    private final Await.Polling polling = Await.within(Duration.ofSeconds(10))
            .every(Duration.ofSeconds(3))
            .onClock(() -> now.toNanos(), time -> now = now.plus(time));

    @Test
    void aWaitEndsWithTheFirstValue() {
        long found = polling.untilPresent(
                "a value", () -> Optional.of(now.toSeconds()).filter(seconds -> seconds > 4));

        assertThat(found).isEqualTo(6);
    }

    @Test
    void aWaitFailsAtItsDeadlineAndShowsTheLastState() {
        assertThatThrownBy(() -> polling.showing(() -> now).until("it is late", () -> now.toSeconds() > 10))
                .isInstanceOf(AssertionError.class)
                .hasMessage("not within PT10S: it is late; last seen: PT10S");
    }

    @Test
    void aConditionIsCheckedEvenWithoutTime() {
        assertThat(Await.within(Duration.ZERO).reached(() -> true)).isTrue();
        assertThat(Await.within(Duration.ZERO).reached(() -> false)).isFalse();
    }

    @Test
    void onlyFailedAssertionsAndTheToleratedExceptionAreRepeated() {
        Await.Assertion refused = () -> {
            assertThat(now).isPositive();
            throw new IOException("refused at " + now);
        };

        assertThatThrownBy(() -> polling.untilAsserted(IllegalArgumentException.class, refused))
                .hasRootCauseMessage("refused at PT3S");
        assertThatThrownBy(() -> polling.untilAsserted(IOException.class, refused))
                .isInstanceOf(AssertionError.class)
                .hasRootCauseMessage("refused at PT13S");
    }

    @Test
    void anInterruptEndsTheWaitAndStaysSet() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> Await.until("a reply", () -> false)).hasMessageContainingAll("interrupted", "a reply");
        assertThat(Thread.interrupted()).isTrue();
    }
}
