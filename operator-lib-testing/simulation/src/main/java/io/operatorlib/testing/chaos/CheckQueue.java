package io.operatorlib.testing.chaos;

import com.google.common.base.Suppliers;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.internal.Counts;
import io.operatorlib.testing.internal.cores.Cores;
import io.operatorlib.testing.internal.cores.RunningCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/**
 * Makes the tests of one scenario's checks, whose runs share the {@link Cores}.
 *
 * <p><b>Flow.</b> A check is prepared when the stream reaches it, and usually begins with its test. It begins earlier, in a thread of
 * its own, if a processor would be idle, or if all checks share a budget. Its test then waits for the result.
 *
 * <p><b>Guarantees.</b> Without a budget, no check begins early unless two tests have begun and none was passed over. So a
 * caller that picks one test from the stream pays for no later check.
 */
final class CheckQueue {
    /** The system property with the real seconds after which no further run of a scenario begins. */
    static final String SECONDS = "operatorlib.chaos.seconds";

    private final Scheduler scheduler = new RealScheduler();
    private final String testClass;
    private final String scenario;
    private final Optional<Duration> budget;
    private final Cores cores;
    private final List<Entry> entries = new ArrayList<>();
    private final AtomicInteger executed = new AtomicInteger();

    /** Whether a test waits for its result, and further checks may begin meanwhile. */
    private volatile boolean looksAhead;

    CheckQueue(String testClass, String scenario, int processors, Optional<Duration> budget) {
        this.testClass = testClass;
        this.scenario = scenario;
        this.budget = budget;
        this.cores = new Cores(processors, budget, () -> looksAhead && beginNext());
    }

    /** The budget in {@link #SECONDS}. */
    static Optional<Duration> readBudget() {
        return Counts.read(SECONDS).map(Duration::ofSeconds);
    }

    /** A test for each of these checks that applies. */
    Stream<DynamicTest> tests(List<CheckName> names, Function<CheckName, CheckSuite.Prepared> prepare) {
        names.forEach(name -> entries.add(new Entry(name, Suppliers.memoize(() -> prepare.apply(name)))));
        return entries.stream().flatMap(entry -> entry.toTest().stream());
    }

    private boolean beginNext() {
        return entries.stream().anyMatch(Entry::beginEarly);
    }

    private final class Entry {
        private final CheckName name;
        private final Supplier<CheckSuite.Prepared> prepared;
        private final Cores.Share share;
        private final AtomicBoolean begun = new AtomicBoolean();
        private final CompletableFuture<String> result = new CompletableFuture<>();

        Entry(CheckName name, Supplier<CheckSuite.Prepared> prepared) {
            this.name = name;
            this.prepared = prepared;
            this.share = cores.addShare(name.weight());
        }

        Optional<DynamicTest> toTest() {
            return switch (prepared.get()) {
                case CheckSuite.Applies _ -> Optional.of(DynamicTest.dynamicTest(name.toString(), this::execute));
                case CheckSuite.Omitted(var reason) -> {
                    begun.set(true);
                    RunningCheck.logNotRun(scenario, name.toString(), reason);
                    yield Optional.empty();
                }
            };
        }

        private void execute() throws Throwable {
            Optional<Cores.Turn> turn = claim();
            if (budget.isPresent()) {
                entries.forEach(Entry::beginEarly);
            }
            looksAhead = executed.incrementAndGet() > 1
                    && entries.stream().takeWhile(other -> other.name != name).allMatch(other -> other.begun.get());
            try {
                cores.dispatch();
                turn.ifPresent(this::run);
                RunningCheck.logPassed(scenario, name.toString(), result.get());
            } catch (ExecutionException e) {
                throw Objects.requireNonNull(e.getCause());
            } finally {
                looksAhead = false;
            }
        }

        private Optional<Cores.Turn> claim() {
            return begun.compareAndSet(false, true) ? Optional.of(share.request()) : Optional.empty();
        }

        boolean beginEarly() {
            Optional<Cores.Turn> turn = claim();
            turn.ifPresent(own -> scheduler.fork("check-" + name, () -> run(own)));
            return turn.isPresent();
        }

        private void run(Cores.Turn turn) {
            try {
                result.complete(new RunningCheck(testClass, scenario, name.toString(), turn).run(this::play));
            } catch (Throwable e) {
                if (e instanceof AssertionError) {
                    RunningCheck.logFailed(scenario, name.toString(), String.valueOf(e.getMessage()));
                } else if (e instanceof TestAbortedException) {
                    RunningCheck.logNotRun(
                            scenario,
                            name.toString(),
                            String.valueOf(e.getMessage()).replaceFirst("^not run: ", ""));
                }
                result.completeExceptionally(e);
            }
        }

        private String play() {
            return switch (prepared.get()) {
                case CheckSuite.Applies(var test) -> addLeftOut(test.get());
                case CheckSuite.Omitted _ -> "";
            };
        }

        private String addLeftOut(String summary) {
            return share.leftOut() == 0
                    ? summary
                    : summary + "; the budget of " + budget.orElseThrow().toSeconds() + " s left out " + share.leftOut()
                            + " runs";
        }
    }
}
