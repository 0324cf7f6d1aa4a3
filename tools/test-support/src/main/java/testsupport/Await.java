package testsupport;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Waits for what another thread or process does.
 *
 * <pre>{@code
 * Await.until("the operator is ready", running::ready);
 * Await.within(LEASE_DURATION).showing(replicas::logs).until("another replica leads", second::leads);
 * }</pre>
 *
 * <p>A condition is checked at least once. An exception of the condition ends the wait.
 */
public final class Await {
    /** Generous: whatever takes longer, even on a busy machine, is broken and not slow. */
    private static final Duration DEADLINE = Duration.ofMinutes(4);

    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** A pause grows by the time of the last check, up to this: one with kubectl would keep a processor busy. */
    private static final Duration BACKOFF = Duration.ofSeconds(1);

    private static final Sleeper REAL_TIME = time -> Thread.sleep(time.toMillis());

    /** Lets real or simulated time pass. */
    public interface Sleeper {
        void sleep(Duration time) throws InterruptedException;
    }

    /** Throws while the awaited state is not reached. */
    public interface Assertion {
        void check() throws Exception;
    }

    private Await() {}

    public static void until(String what, BooleanSupplier condition) {
        within(DEADLINE).until(what, condition);
    }

    public static void until(String what, BooleanSupplier condition, Supplier<?> lastSeen) {
        within(DEADLINE).showing(lastSeen::get).until(what, condition);
    }

    /** Begins a wait with its own deadline and settings. */
    public static Polling within(Duration deadline) {
        return new Polling(deadline, INTERVAL, System::nanoTime, REAL_TIME, () -> "");
    }

    /** Lets real time pass, for example between the requests of a load. */
    public static void pause(Duration time) {
        pause(REAL_TIME, time, "the end of a pause");
    }

    private static void pause(Sleeper sleeper, Duration time, String what) {
        call(what, () -> {
            sleeper.sleep(time);
            return time;
        });
    }

    private static <T> T call(String what, Callable<T> work) {
        try {
            return work.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for: " + what, e);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("failed while waiting for: " + what, e);
        }
    }

    /** The settings of a wait. The methods named {@code until…} throw an {@link AssertionError} after the deadline. */
    public record Polling(
            Duration deadline, Duration interval, LongSupplier nanoTime, Sleeper sleeper, Callable<?> lastSeen) {
        public Polling every(Duration pause) {
            return new Polling(deadline, pause, nanoTime, sleeper, lastSeen);
        }

        /** Uses the time of a scheduler, which may be simulated. */
        public Polling onClock(LongSupplier nanos, Sleeper sleep) {
            return new Polling(deadline, interval, nanos, sleep, lastSeen);
        }

        /** Adds a state or a log to the failure. It is read only then. */
        public Polling showing(Callable<?> state) {
            return new Polling(deadline, interval, nanoTime, sleeper, state);
        }

        /** Tells whether the condition holds in time. */
        public boolean reached(BooleanSupplier condition) {
            return poll("a condition", condition::getAsBoolean);
        }

        public void until(String what, BooleanSupplier condition) {
            if (!poll(what, condition::getAsBoolean)) {
                throw new AssertionError(describe(what));
            }
        }

        /** Returns the first value that a search finds. */
        public <T> T untilPresent(String what, Callable<Optional<T>> search) {
            return find(what, search).orElseThrow(() -> new AssertionError(describe(what)));
        }

        /** Repeats an assertion while it fails. Its last error is the cause of the failure. */
        public void untilAsserted(Assertion assertion) {
            untilAsserted(AssertionError.class, assertion);
        }

        /** The same for an assertion that may also throw an exception until the state is reached. */
        public void untilAsserted(Class<? extends Throwable> tolerated, Assertion assertion) {
            var last = new AtomicReference<Throwable>();
            boolean passed = poll("an assertion", () -> {
                try {
                    assertion.check();
                    return true;
                } catch (AssertionError | Exception e) {
                    if (!(e instanceof AssertionError || tolerated.isInstance(e))) {
                        throw e;
                    }
                    last.set(e);
                    return false;
                }
            });
            if (!passed) {
                throw new AssertionError(describe(String.valueOf(last.get())), last.get());
            }
        }

        private boolean poll(String what, Callable<Boolean> condition) {
            return find(what, () -> Optional.of(condition.call()).filter(holds -> holds))
                    .isPresent();
        }

        private <T> Optional<T> find(String what, Callable<Optional<T>> search) {
            long end = nanoTime.getAsLong() + deadline.toNanos();
            while (true) {
                long began = nanoTime.getAsLong();
                Optional<T> found = call(what, search);
                long now = nanoTime.getAsLong();
                if (found.isPresent() || now - end >= 0) {
                    return found;
                }
                long pause = interval.toNanos() + Math.min(now - began, BACKOFF.toNanos());
                pause(sleeper, Duration.ofNanos(Math.min(pause, end - now)), what);
            }
        }

        private String describe(String what) {
            String seen = call(what, () -> String.valueOf(lastSeen.call()));
            return "not within " + deadline + ": " + what + (seen.isEmpty() ? "" : "; last seen: " + seen);
        }
    }
}
