package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.operatorlib.testing.chaos.Topics.Bug;
import io.operatorlib.testing.internal.injection.InjectionRuns;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Shared runs save time, and report a failure with one fault, which can be replayed. */
@LargeOnly
@Isolated("sets system properties")
class SharedRunsTest {
    private final AtomicInteger runs = new AtomicInteger();

    private Optional<String> findFailure(String check, Bug bug, String property, String value) {
        runs.set(0);
        String former = System.setProperty(property, value);
        try {
            var scenario = Topics.scenario(bug).cleanup(_ -> runs.incrementAndGet());
            return Optional.ofNullable(catchThrowable(() -> ChecksTest.run(check, scenario)))
                    .map(Throwable::toString);
        } finally {
            if (former == null) {
                System.clearProperty(property);
            } else {
                System.setProperty(property, former);
            }
        }
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"crashPoints", "missedEvents"})
    void aCorrectOperatorNeedsFewerRuns(String check) {
        assertThat(findFailure(check, Bug.NONE, InjectionRuns.RUNS, "single")).isEmpty();
        int single = runs.get();

        assertThat(findFailure(check, Bug.NONE, InjectionRuns.RUNS, "shared")).isEmpty();
        assertThat(runs.get()).isLessThan(single * 2 / 3);
    }

    @Test
    void aFailureIsThatOfASingleRunAndItsCommandReplaysIt() {
        String shared = findFailure("crashPoints", Bug.UNKNOWN_IS_REMOVED, InjectionRuns.RUNS, "shared")
                .orElseThrow();
        String point = shared.replaceFirst("(?s).*?replay='([^']+)'.*", "$1");

        assertThat(findFailure("crashPoints", Bug.UNKNOWN_IS_REMOVED, InjectionRuns.REPLAY, point)
                        .orElseThrow())
                .contains("failed in 1 of 1 runs")
                .contains(shared.lines().skip(1).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "topics/3, randomFaults",
        "topics/NEW_UID/2, neighbours",
        "topics/outages/1, outages",
        "topics/fresh-starts/1, freshStarts"
    })
    void aReplayRunsOnlyItsCheck(String replay, String check) {
        System.setProperty(Chaos.REPLAY, replay);
        try {
            assertThat(Checks.tests(Topics.scenario(Bug.NONE)).map(DynamicTest::getDisplayName))
                    .containsExactly(check);
        } finally {
            System.clearProperty(Chaos.REPLAY);
        }
    }
}
