package io.operatorlib.internal.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.queue.Shares.Rank;
import io.operatorlib.internal.queue.Shares.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharesTest {
    private static final Share ONE_PLACE = new Share("broker", "east", 1);
    private static final Share TWO_PLACES = new Share("broker", "west", 2);

    private final Shares<String> shares = new Shares<>();

    private void enter(Rank rank, String... keys) {
        for (String key : keys) {
            shares.enter(key, ONE_PLACE, rank);
        }
    }

    /** The order in which the line gets the place of this holder. */
    private List<String> drain(String holder) {
        var order = new ArrayList<String>();
        for (Optional<String> next = shares.leave(holder); next.isPresent(); next = shares.leave(next.get())) {
            order.add(next.get());
        }
        return order;
    }

    @Test
    void awaitedKeysGoFirstButLeaveEveryFourthPlaceToTheOthers() {
        enter(Rank.ROUTINE, "holder", "x", "y");
        enter(Rank.AWAITED, "a", "b", "c", "d");

        assertThat(drain("holder")).containsExactly("a", "b", "c", "x", "d", "y");
    }

    @Test
    void aKeyThatAsksAgainKeepsItsPositionUnlessItIsAwaitedNow() {
        enter(Rank.ROUTINE, "holder", "x", "y", "z");
        enter(Rank.RETRY, "y");
        enter(Rank.AWAITED, "z");
        enter(Rank.ROUTINE, "z", "x");

        assertThat(drain("holder")).containsExactly("z", "x", "y");
    }

    @Test
    void retriesGetHalfOfThePlaces() {
        assertThat(shares.enter("a", TWO_PLACES, Rank.RETRY)).isTrue();
        assertThat(shares.enter("b", TWO_PLACES, Rank.RETRY)).isFalse();
        assertThat(shares.enter("x", TWO_PLACES, Rank.ROUTINE)).isTrue();

        assertThat(shares.leave("x")).isEmpty();
        assertThat(shares.leave("a")).contains("b");
    }

    @Test
    void retriesTakeTurnsWithTheOthersAtASinglePlace() {
        enter(Rank.RETRY, "holder");
        enter(Rank.ROUTINE, "x");
        enter(Rank.RETRY, "a");

        assertThat(drain("holder")).containsExactly("x", "a");
    }

    @Test
    void aKeyStandsInOneLineAtATime() {
        enter(Rank.ROUTINE, "holder", "x", "y");
        assertThat(shares.enter("x", TWO_PLACES, Rank.ROUTINE)).isTrue();
        assertThat(shares.waiting()).isEqualTo(Map.of("y", "broker"));

        shares.leaveLine("y");

        assertThat(drain("holder")).isEmpty();
    }
}
