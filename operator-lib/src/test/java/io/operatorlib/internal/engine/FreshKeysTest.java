package io.operatorlib.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.places.FreshKeys;
import io.operatorlib.internal.engine.places.FreshKeys.Cause;
import io.operatorlib.internal.engine.places.FreshKeys.End;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreshKeysTest {
    private static final ResourceKey USER = new ResourceKey("crowd", "user");
    private static final ResourceKey NEIGHBOUR = new ResourceKey("other", "neighbour");

    private final FreshKeys fresh = new FreshKeys();
    private long now;

    private void pass(int millis) {
        now += Duration.ofMillis(millis).toNanos();
    }

    private List<ResourceKey> listCandidates() {
        return fresh.listCandidates(Set.of("crowd"), now);
    }

    private ResourceKey beginNext() {
        ResourceKey key = listCandidates().get(0);
        fresh.beginExtra(key, now);
        fresh.begin(key);
        return key;
    }

    private void end(ResourceKey key, End end, int millis) {
        pass(millis);
        fresh.end(key, end, Duration.ofMillis(millis), now);
        fresh.endExtra(key);
    }

    private void editCrowd() {
        IntStream.range(0, 20).forEach(i -> fresh.arrive(new ResourceKey("crowd", "a" + i), Cause.EDIT, now));
    }

    private void proveCrowdSlow() {
        editCrowd();
        assertThat(beginNext().name()).isEqualTo("a19");
        pass(300);
    }

    @Test
    void aLargeBurstGetsOneThreadAtATimeWhileItsKeysEndQuickly() {
        editCrowd();

        ResourceKey first = beginNext();
        assertThat(listCandidates()).isEmpty();
        end(first, End.DONE, 10);

        assertThat(listCandidates()).hasSize(19);
    }

    @Test
    void anotherNamespacePassesInTheMiddleOfASlowBurst() {
        proveCrowdSlow();

        fresh.arrive(NEIGHBOUR, Cause.EDIT, now);
        editCrowd();

        assertThat(listCandidates()).containsExactly(NEIGHBOUR);
    }

    @Test
    void theLastEditOfASlowBurstIsTriedWhenTheBurstHasEnded() {
        proveCrowdSlow();

        fresh.arrive(USER, Cause.EDIT, now);
        assertThat(listCandidates()).isEmpty();
        pass(1000);

        assertThat(listCandidates()).containsExactly(USER);
    }

    @Test
    void eventsElsewhereDoNotProlongTheBurstOfACrowd() {
        proveCrowdSlow();
        for (int i = 0; i < 10; i++) {
            fresh.arrive(new ResourceKey("other", "busy" + i), Cause.EDIT, now);
            pass(800);
        }

        fresh.arrive(USER, Cause.EDIT, now);
        fresh.arrive(NEIGHBOUR, Cause.EDIT, now);

        assertThat(listCandidates()).contains(USER);
    }

    @Test
    void aBurstWhoseFirstKeyHasWaitedAndSucceededGoesOn() {
        editCrowd();
        ResourceKey first = beginNext();
        pass(300);
        assertThat(listCandidates()).isEmpty();

        end(first, End.DONE, 300);

        assertThat(listCandidates()).hasSize(19);
    }

    @Test
    void aNamespaceInWhichNothingRunsComesBeforeANewerKey() {
        fresh.arrive(NEIGHBOUR, Cause.EDIT, now);
        fresh.arrive(USER, Cause.EDIT, now);

        assertThat(listCandidates()).containsExactly(NEIGHBOUR, USER);
    }

    @Test
    void onlyAnEditMakesASlowResourceFresh() {
        end(USER, End.FAILED, 30_000);

        fresh.arrive(USER, Cause.INPUT, now);
        assertThat(listCandidates()).isEmpty();

        fresh.arrive(USER, Cause.EDIT, now);
        assertThat(listCandidates()).containsExactly(USER);
    }

    @Test
    void anUnfinishedReconcileStaysFreshAndAFailedOneDoesNot() {
        fresh.arrive(USER, Cause.EDIT, now);

        end(beginNext(), End.UNFINISHED, 1);
        assertThat(listCandidates()).containsExactly(USER);

        end(beginNext(), End.FAILED, 1);
        assertThat(listCandidates()).isEmpty();
    }
}
