package io.operatorlib.etcd.e2e.histories;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The text and the shrinking of histories. */
final class HistoryTest {
    @Test
    void aHistoryIsReplayedFromItsText() {
        for (long seed = 0; seed < 100; seed++) {
            assertThat(History.parse(History.of(seed, 20).toString())).isEqualTo(History.of(seed, 20));
        }
    }

    @Test
    void thirtyHistoriesHaveEachActionOnEachVersion() {
        var played = LongStream.rangeClosed(1, 30)
                .mapToObj(seed -> History.of(seed, 20))
                .flatMap(history -> history.steps().stream().map(step -> history.minor() + " " + step.action()));
        assertThat(played.distinct()).hasSize(3 * History.Action.values().length);
    }

    @Test
    void aFailureShrinksToTheStepsThatItNeeds() {
        var history = History.parse("3.6,1,pods,plain,write:1,hourly:2,write:3,compact:4,undo:5,single:6,nightly:7");

        var shrunk = history.shrunk(shorter -> shorter.toString().matches(".*hourly.*undo.*nightly.*"), 20);

        assertThat(shrunk).hasToString("3.6,1,pods,plain,hourly:2,undo:5,nightly:7");
    }
}
