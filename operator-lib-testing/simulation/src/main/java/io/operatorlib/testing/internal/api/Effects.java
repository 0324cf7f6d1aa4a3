package io.operatorlib.testing.internal.api;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.Crashed;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.kernel.ProcessRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The effects of an operator over all its restarts, in order, and the faults that are injected at them. An effect is a
 * write to the API server or a call that changes an external system.
 */
public final class Effects {
    private static final int FIRST_FAILURE = 300;
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;

    /** The most effects that a report names. */
    private static final int SHOWN = 5;

    private static final Pattern REPORT = Pattern.compile("[A-Z]+ /[^?]*/(status|events(/[^/?]+)?)(\\?.*)?");

    /** A question about permissions is sent like a creation, but stores nothing. The library repeats some while a rollout has a warning. */
    private static final Pattern ACCESS_REVIEW = Pattern.compile("POST /[^?]*/selfsubjectaccessreviews(\\?.*)?");

    private final Kernel kernel;
    private final List<CrashPoint> points;
    private final List<String> tried;
    private final List<String> done;
    private final List<String> excused;
    private final List<Injection> injections;
    private final List<Consumer<String>> observers;
    private final Predicate<ApiRequest> counts;
    private final Optional<RepeatedEffects> repeated;
    private int before;
    private int last = Integer.MAX_VALUE;
    private Duration restart = Duration.ZERO;

    /** The effects of a program that is not the operator. */
    public Effects(Kernel kernel) {
        this(kernel, List.of(), Optional.empty());
    }

    /** The effects of the operator. At each of the given points a fault is injected. */
    public Effects(Kernel kernel, List<CrashPoint> points, RepeatedEffects repeated) {
        this(kernel, points, Optional.of(repeated));
    }

    private Effects(Kernel kernel, List<CrashPoint> points, Optional<RepeatedEffects> repeated) {
        this(
                kernel,
                points,
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                request -> request.method().mutating() && !request.query().containsKey("dryRun"),
                repeated);
    }

    private Effects(
            Kernel kernel,
            List<CrashPoint> points,
            List<String> tried,
            List<String> done,
            List<String> excused,
            List<Injection> injections,
            List<Consumer<String>> observers,
            Predicate<ApiRequest> counts,
            Optional<RepeatedEffects> repeated) {
        this.kernel = kernel;
        this.points = points;
        this.tried = tried;
        this.done = done;
        this.excused = excused;
        this.injections = injections;
        this.observers = observers;
        this.counts = counts;
        this.repeated = repeated;
    }

    /**
     * The effects of one more program of the same operator, counted together with these.
     *
     * @param relevant which of its writes count as effects
     */
    public Effects shared(Predicate<ApiRequest> relevant) {
        return new Effects(kernel, points, tried, done, excused, injections, observers, counts.and(relevant), repeated);
    }

    /** Faults that are injected at some of the next effects. */
    private static final class Injection {
        private final IntSupplier skipped;
        private final Supplier<CrashPoint.Moment> moment;
        private int next;

        Injection(IntSupplier skipped, Supplier<CrashPoint.Moment> moment) {
            this.skipped = skipped;
            this.moment = moment;
        }

        void after(int effect) {
            next = effect + 1 + skipped.getAsInt();
        }
    }

    /**
     * Injects faults at some of the next effects.
     *
     * @return ends the injection
     */
    public Runnable inject(IntSupplier skipped, Supplier<CrashPoint.Moment> moment) {
        var injection = new Injection(skipped, moment);
        injection.after(done.size());
        injections.add(injection);
        return () -> injections.remove(injection);
    }

    private Optional<CrashPoint> here() {
        for (var injection : injections) {
            if (injection.next <= done.size()) {
                injection.after(done.size());
                return Optional.of(CrashPoint.of(done.size(), injection.moment.get()));
            }
        }
        return points.stream().filter(point -> point.effect() == done.size()).findFirst();
    }

    private boolean isOperator() {
        return repeated.isPresent();
    }

    /** Records a write that the API server has answered. */
    void answered(ApiRequest request, int status, String answer) {
        boolean createsEvent =
                request.method() == ApiRequest.Method.POST && request.path().endsWith("/events");
        // the library sends an Event that the core API forbids to events.k8s.io, and that request is judged
        boolean isForbiddenByCoreApi = status == FORBIDDEN && request.path().startsWith("/api/v1/");
        if (createsEvent && (status == CONFLICT || isForbiddenByCoreApi)) {
            excused.add(request.toString());
        }
        if (isOperator() && status < FIRST_FAILURE) {
            kernel.journal().generated().recordWrite(request, answer);
            kernel.journal().errors().addSuccess(request);
        } else if (isOperator()) {
            kernel.journal().errors().addAnswer(request, status, answer);
        }
        repeated.ifPresent(all -> all.wrote(request, status, answer, counts(request)));
    }

    /** Records a write that is about to be performed. Its effect has no name if it is a creation, but its body has. */
    void sends(ApiRequest request) {
        if (request.method() == ApiRequest.Method.POST
                && repeated.filter(all -> all.isIntended(request)).isPresent()) {
            excused.add(request.toString());
        }
    }

    /** How many of the crash points have been reached. */
    public int injected() {
        return (int)
                points.stream().filter(point -> point.effect() <= done.size()).count();
    }

    /** Records the answer of an external system. */
    public void read(String what, @Nullable Object answer) {
        repeated.ifPresent(all -> all.read(what, answer));
    }

    /** Whether a request counts as an effect. */
    boolean counts(ApiRequest request) {
        return counts.test(request);
    }

    /** Records an effect that the operator attempts, whether or not it reaches the server. */
    public void tries(String what) {
        tried.add(what);
    }

    /** The attempted effects so far, in order. */
    public List<String> tried() {
        return Collections.unmodifiableList(tried);
    }

    /** The effects that were not stopped by a fault on their way, in order. */
    public List<String> done() {
        return List.copyOf(done);
    }

    /** Excludes the effects so far from the crash points. */
    public void beginHere() {
        before = done.size();
    }

    /** Excludes the effects from now on from the crash points. */
    public void endHere() {
        last = done.size();
    }

    /** The number of excluded effects at the beginning. */
    public int before() {
        return before;
    }

    /** The effects up to the last crash point. */
    public List<String> untilEnd() {
        return done.stream().limit(last).toList();
    }

    /**
     * Runs something during which the operator must have no effect, except those that it repeats on purpose. Events that
     * existed already do not count: a restarted operator emits those again that are still in its plans.
     */
    public void requireNoneDuring(Runnable run) {
        requireNoneDuring(run, _ -> false);
    }

    /** Like {@link #requireNoneDuring(Runnable)}, but accepts writes of a status, and Events. */
    public void requireOnlyReportsDuring(Runnable run) {
        requireNoneDuring(run, REPORT.asMatchPredicate());
    }

    private void requireNoneDuring(Runnable run, Predicate<String> accepted) {
        int effects = done.size();
        int events = excused.size();
        run.run();
        var written = new ArrayList<>(done.subList(effects, done.size()));
        excused.subList(events, excused.size()).forEach(written::remove);
        repeated.ifPresent(all -> written.removeIf(all::isIntended));
        written.removeIf(accepted.or(ACCESS_REVIEW.asMatchPredicate()));
        if (!written.isEmpty()) {
            List<String> distinct = written.stream()
                    .map(effect -> effect.replaceFirst("[?][{].*", ""))
                    .distinct()
                    .limit(SHOWN)
                    .toList();
            throw new SimulationFailure(
                    Invariants.NO_IDLE_WRITES,
                    "the operator wrote in a steady state: " + distinct + ", " + written.size() + " in all\n"
                            + "advice: if this is periodic work, declare it: ChaosScenario.ignoreEffects(\""
                            + distinct.get(0) + "\")",
                    null);
        }
    }

    /** How long the operator is down after an injected crash. */
    public Duration restart() {
        return restart;
    }

    /** Performs an effect of a process, and injects the fault that is due at it. */
    <R> R perform(
            ProcessRun process,
            String what,
            boolean external,
            Supplier<R> body,
            Supplier<? extends RuntimeException> noReply) {
        done.add(what);
        Supplier<R> effect = isOperator() ? addToJournal(what, external, body) : body;
        kernel.log("effect " + done.size() + ": " + what, 0);
        var here = isOperator() ? kernel.stages().reachEffect(what).or(this::here) : here();
        if (here.isEmpty()) {
            try {
                return effect.get();
            } finally {
                kernel.changed();
            }
        }
        var moment = here.get().moment();
        if (moment != CrashPoint.Moment.BEFORE) {
            attempt(effect);
        }
        if (moment == CrashPoint.Moment.REPLY_LOST) {
            kernel.noteFault("reply lost");
            throw noReply.get();
        }
        restart = here.get().restart();
        process.crash();
        throw new Crashed(process.name());
    }

    /** Performs an effect on an external system, and injects the fault that is due at it. */
    public <R> R performExternal(
            ProcessRun process, String what, Supplier<R> effect, Supplier<? extends RuntimeException> noReply) {
        Supplier<R> observed = () -> {
            R result = effect.get();
            repeated.ifPresent(all -> all.performedExternal(what));
            observers.forEach(observer -> observer.accept(what));
            return result;
        };
        return perform(process, what, /* external= */ true, observed, noReply);
    }

    /** Calls an observer after each effect on an external system, in the thread that performed it. */
    public void observeExternal(Consumer<String> observer) {
        observers.add(observer);
    }

    private <R> Supplier<R> addToJournal(String what, boolean external, Supplier<R> effect) {
        Journal.Entry entry = kernel.current().recordEffect(what, external);
        return () -> {
            entry.setProblem("failed"); // stays if the effect throws
            R result = effect.get();
            entry.setProblem(
                    result instanceof ApiResponse reply && !reply.ok() ? "refused with " + reply.status() : "");
            return result;
        };
    }

    private void attempt(Supplier<?> effect) {
        try {
            var _ = effect.get();
        } catch (RuntimeException refused) {
            kernel.log("refused: " + refused.getMessage(), 0);
        }
        kernel.changed();
    }
}
