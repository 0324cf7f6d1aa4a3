package catalogue.current;

import catalogue.Variant;
import catalogue.library.Subject;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosTest;

/** The tests of today's archetype. Only its chaos test differs from the basic form. */
class LibraryTests extends catalogue.basic.LibraryTests {
    @ChaosTest
    @Override
    protected void theChildFollowsTheSpecInTheEnd(Chaos chaos, Variant variant) {
        var scenario = withEdits(variant, Subject.of(variant));
        chaos.freshStarts(scenario);
        chaos.userActions(scenario);
        chaos.withSettledEdits().crashPoints(scenario).orThrow();
        chaos.neighbours(scenario);
        chaos.withSettledEdits().missedEvents(scenario).orThrow();
        chaos.overtakingEdits(scenario);
        chaos.play(scenario);
    }
}
