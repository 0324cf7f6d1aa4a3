package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import io.operatorlib.testing.internal.cores.ParallelRuns;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;

/** How the checks of a scenario share the processors and a budget. */
class CheckQueueTest {
    private static final List<CheckName> CHECKS = List.of(CheckName.LINKS, CheckName.WIRING, CheckName.DRIFT);

    private final List<String> played = new CopyOnWriteArrayList<>();

    private List<DynamicTest> createTests(
            int processors, Optional<Duration> budget, int runs, BiPredicate<CheckName, Integer> passes) {
        return new CheckQueue("ShopTest", "shop", processors, budget)
                .tests(
                        CHECKS,
                        name -> new CheckSuite.Applies(() -> {
                            ParallelRuns.play(runs, run -> played.add(name + " " + run) && passes.test(name, run));
                            return "";
                        }))
                .toList();
    }

    private static void executeAll(List<DynamicTest> tests) throws Throwable {
        for (DynamicTest test : tests) {
            test.getExecutable().execute();
        }
    }

    @Test
    void aCheckEndsAtItsFirstFailingRun() throws Throwable {
        executeAll(createTests(1, Optional.empty(), 3, (name, run) -> name != CheckName.WIRING || run == 0));

        assertThat(played)
                .containsExactly(
                        "links 0", "links 1", "links 2", "wiring 0", "wiring 1", "drift 0", "drift 1", "drift 2");
    }

    @Test
    void anIdleProcessorBeginsTheNextCheck() throws Throwable {
        var begun = new CountDownLatch(1);

        executeAll(createTests(2, Optional.empty(), 1, (name, _) -> {
            if (name == CheckName.DRIFT) {
                begun.countDown();
            } else if (name == CheckName.WIRING) {
                assertThat(Uninterruptibles.awaitUninterruptibly(begun, Duration.ofMinutes(1)))
                        .isTrue();
            }
            return true;
        }));

        assertThat(played).containsExactlyInAnyOrder("links 0", "wiring 0", "drift 0");
    }

    @Test
    void aTestThatIsPickedFromTheStreamBeginsNoOtherCheck() throws Throwable {
        createTests(8, Optional.empty(), 1, (_, _) -> true)
                .get(1)
                .getExecutable()
                .execute();

        assertThat(played).containsExactly("wiring 0");
    }

    @Test
    void underABudgetACheckSpreadsItsRuns() throws Throwable {
        executeAll(createTests(1, Optional.of(Duration.ofDays(1)), 4, (_, _) -> true));

        assertThat(played).hasSize(12).containsSubsequence("drift 0", "drift 2", "drift 1", "drift 3");
    }

    @Test
    void noRunBeginsAfterTheBudgetIsSpent() throws Throwable {
        executeAll(createTests(2, Optional.of(Duration.ZERO), 4, (_, _) -> true));

        assertThat(played).isEmpty();
    }

    @Test
    void theFailureOfACheckThatHasBegunEarlyIsThatOfItsOwnTest() throws Throwable {
        List<DynamicTest> tests = createTests(2, Optional.of(Duration.ofDays(1)), 1, (name, _) -> {
            assertThat(name).isNotEqualTo(CheckName.DRIFT);
            return true;
        });

        executeAll(tests.subList(0, 2));
        assertThatThrownBy(tests.get(2).getExecutable()::execute).hasMessageContaining("drift");
    }
}
