package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Shops.Status;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** What the comparisons around edits find, and what they accept. */
@LargeOnly
class SettledEditsTest {
    /** The cache has no use after the first edit, so the final state cannot show that it was missing. */
    private static ChaosScenario<SimCluster> withCache(boolean sound) {
        return Shops.scenario("cached", seen -> {
            var plan = Shops.withPage(seen, Status.NONE);
            boolean skipped = !sound && Shops.child(seen, "page").isPresent();
            return seen.spec().cache() ? (skipped ? plan : plan.apply(Shops.themed(seen, "cache"))) : plan.prune();
        });
    }

    @Test
    void aFaultIsFoundBeforeTheNextEditHidesIt() {
        var chaos = Chaos.of(1).every(2);

        assertThat(Shops.failureOf(() -> chaos.crashPoints(withCache(false)).orThrow()))
                .contains("configmaps default/books-cache is missing");
        assertThat(chaos.crashPoints(withCache(true)).failures()).isEmpty();
    }

    @Test
    void aFreshStartNeedNotRememberTheSame() {
        var scenario = Shops.scenario(
                "remembering",
                seen -> Shops.withPage(seen, Status.NONE)
                        .remember(
                                "first",
                                seen.remembered("first").orElse(seen.spec().theme())));

        assertThat(Chaos.of(1).every(4).freshStarts(scenario).seeds()).isEqualTo(1);
    }
}
