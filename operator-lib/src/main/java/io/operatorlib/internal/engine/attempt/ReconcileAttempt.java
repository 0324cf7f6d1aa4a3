package io.operatorlib.internal.engine.attempt;

import com.google.gson.JsonObject;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.spi.Tracing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One reconcile of one key by one worker: its deadline, and its permission to write.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  RUNNING ── it ends ──▶ ENDED
 *     └────── deadline ──▶ OVERDUE (interrupted) ── {@link #GRACE} ──▶ ABANDONED
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <p>An attempt that is overdue never gets permission to write again, whatever its code does when it continues. Whether
 * an attempt ended in time is decided once.
 *
 * <h2>Limits</h2>
 *
 * <p>A request that was already sent when the deadline passed is not cancelled.
 */
public final class ReconcileAttempt {
    /** How long an interrupted attempt may take to end: code that reacts to interrupts does so at once. */
    static final Duration GRACE = Duration.ofSeconds(5);

    private final Set<Plan.Note> warnings = new LinkedHashSet<>();
    private final ResourceKey key;
    private final Supplier<Duration> leadership;
    private final Duration limit;
    private final Scheduler scheduler;
    private final Tracing.Trace trace;
    private final SeenSecrets secrets;
    private final long began;
    private final Map<ObjectRef, Optional<JsonObject>> written = new LinkedHashMap<>();
    private Optional<ObjectRef> unseen = Optional.empty();
    private Optional<StepRefusedException> refusedRotation = Optional.empty();
    private final List<Failure> failedJobs = new ArrayList<>();
    private boolean generated;
    private boolean pruningPostponed;
    private State state = State.RUNNING;
    private StepName step = StepName.of("");
    private Duration allowed;
    private long end;
    private Optional<Duration> repeatAfter = Optional.empty();

    /** The state of an attempt. */
    public enum State {
        RUNNING,
        ENDED,
        OVERDUE,
        ABANDONED
    }

    /**
     * Begins an attempt.
     *
     * @param leadership for how long this process may still write; zero where it may not
     * @param limit how long the attempt may take; external actions have deadlines of their own
     * @param trace receives the steps of the attempt
     */
    public ReconcileAttempt(
            ResourceKey key,
            Supplier<Duration> leadership,
            Duration limit,
            Scheduler scheduler,
            Tracing.Trace trace,
            SeenSecrets secrets) {
        this.key = key;
        this.leadership = leadership;
        this.limit = limit;
        this.scheduler = scheduler;
        this.trace = trace;
        this.secrets = secrets;
        this.began = scheduler.nanoTime();
        this.allowed = limit;
        this.end = began + limit.toNanos();
    }

    public ResourceKey key() {
        return key;
    }

    /** The Secrets that the resource has seen, also before this attempt. */
    public SeenSecrets secrets() {
        return secrets;
    }

    public long began() {
        return began;
    }

    /** Notes the step that begins, for status, log and trace. */
    public void begin(StepName nextStep) {
        StepName concealed = nextStep.conceal(secrets::conceal);
        synchronized (this) {
            step = concealed;
        }
        String text = concealed.text();
        trace.part(text);
        announce(text);
    }

    /** Names the following writes of this thread in the reports of a simulation. */
    public void announce(String work) {
        if (scheduler instanceof StepListener listener) {
            listener.stepBegins(key.toString(), work);
        }
    }

    /** The step that is being carried out. */
    public synchronized StepName step() {
        return step;
    }

    /** Replaces the deadline by that of an external action which begins now. */
    public void allow(Duration time) {
        long now = scheduler.nanoTime();
        synchronized (this) {
            allowed = time;
            end = state == State.RUNNING ? now + time.toNanos() : end;
        }
    }

    /** Gives the steps after an external action the whole time of a reconcile again. */
    public void allowAgain() {
        allow(limit);
    }

    /**
     * Ends the attempt early where it may not write any more. Called before each step and each request, to save useless
     * work; the fence that keeps a former leader from writing is {@link io.operatorlib.internal.leader.FencedKubeApi}.
     *
     * @throws StaleObservationException if this attempt may not write any more
     */
    public void checkMayWrite() {
        if (!mayWrite()) {
            throw new StaleObservationException(
                    state() == State.RUNNING
                            ? "this process may not write any more"
                            : "this reconcile has taken too long");
        }
    }

    /**
     * Permission for one effect of an external action. For external systems this check is the fence, because their
     * requests do not pass through our Kubernetes client.
     *
     * @return how long the effect may take
     * @throws StaleObservationException if this attempt may not write any more
     */
    public Duration permit() {
        Duration own = untilDeadline();
        Duration led = leadership.get();
        Duration left = led.compareTo(own) < 0 ? led : own;
        if (left.isZero()) {
            throw new StaleObservationException("there is no time left for the effect");
        }
        checkMayWrite();
        return left;
    }

    /** The time until the deadline of the attempt, or of its running action. */
    public Duration untilDeadline() {
        long now = scheduler.nanoTime();
        synchronized (this) {
            return Duration.ofNanos(Math.max(0, end - now));
        }
    }

    /**
     * Records a write, which the caches cannot show yet.
     *
     * @param result the object after it; empty after a delete
     */
    public synchronized void wrote(ObjectRef target, Optional<JsonObject> result) {
        written.put(target, result);
    }

    /** Records that a step has made an existing object a child, which the reconciler has therefore not seen. */
    public synchronized void foundUnseen(ObjectRef child) {
        unseen = Optional.of(child);
    }

    /** Throws {@link StaleObservationException} if the plan was made without an existing child, as after a restore. */
    public synchronized void checkChildrenSeen() {
        if (unseen.isPresent()) {
            throw new StaleObservationException(unseen.get() + " has been adopted, and is not observed yet");
        }
    }

    /** Records that a step has generated values that the reconciler has found missing. */
    public synchronized void noteGenerated() {
        generated = true;
    }

    public synchronized boolean hasGenerated() {
        return generated;
    }

    /** Records that the current step does all its work but a rotation. */
    public synchronized void refuseRotation(StepRefusedException why) {
        refusedRotation = Optional.of(why);
    }

    /** Returns and forgets what {@link #refuseRotation} has recorded. */
    public synchronized Optional<StepRefusedException> takeRefusedRotation() {
        Optional<StepRefusedException> taken = refusedRotation;
        refusedRotation = Optional.empty();
        return taken;
    }

    /** Records a Job of the plan that has failed. That is no failure of the attempt, because a retry would change nothing. */
    public synchronized void noteFailedJob(Failure why) {
        failedJobs.add(why);
    }

    public synchronized List<Failure> failedJobs() {
        return List.copyOf(failedJobs);
    }

    /** Records that the next plan has to decide on a child. */
    public synchronized void postponePruning() {
        pruningPostponed = true;
    }

    public synchronized boolean isPruningPostponed() {
        return pruningPostponed;
    }

    /** Tells whether this attempt has written an object. */
    public synchronized boolean hasWritten(ObjectRef target) {
        return written.containsKey(target);
    }

    /** An object after this attempt's last write of it; empty if there was none, or if it was a delete. */
    public synchronized Optional<JsonObject> result(ObjectRef target) {
        return written.getOrDefault(target, Optional.empty());
    }

    /** The objects that this attempt has written. */
    public synchronized List<ObjectRef> written() {
        return List.copyOf(written.keySet());
    }

    /** Records that a part of the plan was left out, and is to be tried again after this time. */
    public synchronized void repeatAfter(Duration time) {
        repeatAfter = repeatAfter.filter(other -> other.compareTo(time) < 0).or(() -> Optional.of(time));
    }

    /** When to try again what was left out; empty if nothing was. */
    public synchronized Optional<Duration> repeatAfter() {
        return repeatAfter;
    }

    public boolean mayWrite() {
        return state() == State.RUNNING && !leadership.get().isZero();
    }

    public synchronized State state() {
        return state;
    }

    /** Ends the attempt, and tells whether it ended in time. */
    public synchronized boolean end() {
        if (state == State.RUNNING) {
            state = State.ENDED;
        }
        return state == State.ENDED;
    }

    /** Ends the trace of this attempt. */
    public void endTrace(ReconcileResult.End how) {
        announce("");
        Optional<Failure> failure =
                how instanceof ReconcileResult.End.Failed failed ? Optional.of(failed.failure()) : Optional.empty();
        trace.end(
                how.word(),
                failure.map(why -> why.step() + ": " + why.reason() + ": " + why.message())
                        .map(secrets::conceal)
                        .orElse(""));
    }

    /** Compares the deadline with the clock, and tells whether that changed the state. */
    public synchronized boolean check(long now) {
        State before = state;
        if (state == State.RUNNING && end - now <= 0) {
            state = State.OVERDUE;
            end = now + GRACE.toNanos();
        } else if (state == State.OVERDUE && end - now <= 0) {
            state = State.ABANDONED;
        }
        return state != before;
    }

    /** The nanoseconds until {@link #check} changes the state, if the attempt does not end before. */
    public synchronized long left(long now) {
        return state == State.RUNNING || state == State.OVERDUE ? end - now : Long.MAX_VALUE;
    }

    /** Tells whether the attempt was abandoned at least that long ago. */
    public synchronized boolean isAbandonedFor(Duration time, long now) {
        return state == State.ABANDONED && now - end >= time.toNanos();
    }

    /** The failure of an attempt that is overdue. */
    public synchronized Failure overdue() {
        return Failure.deadline(step, allowed);
    }

    /** Adds a Warning Event to those of the plan. */
    public synchronized void warn(String reason, String message) {
        warnings.add(new Plan.Note(true, reason, message));
    }

    public synchronized List<Plan.Note> warnings() {
        return List.copyOf(warnings);
    }
}
