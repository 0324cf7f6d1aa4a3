package io.operatorlib.internal.engine.external;

import io.operatorlib.Controller;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.engine.attempt.LastOutcomes;
import io.operatorlib.internal.engine.external.ExternalStateTable.Poll;
import io.operatorlib.internal.engine.external.ExternalStateTable.Slot;
import io.operatorlib.internal.engine.observe.Observer;
import io.operatorlib.internal.engine.observe.ReferencedObjects;
import io.operatorlib.internal.engine.write.PlanExecutor;
import io.operatorlib.internal.engine.write.PlanExecutor.PlannedAction;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the state of external systems in the background, each poll in its own thread.
 * {@link ExternalStateTable} decides when.
 */
public final class ExternalStatePoller<S, T> implements PlanExecutor.ActionListener {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalStatePoller.class);

    /** The least time between two polls of a source, so that it has time for other clients. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(50);

    /** The interval after a poll that could not determine its own. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private static final Duration IDLE_WAIT = Duration.ofHours(1);

    private final Map<Class<?>, Controller.Observation<S, T, ?>> observations = new LinkedHashMap<>();

    /** The types of state that external actions can change: all but objects of Kubernetes. */
    private final Set<Class<?>> changeable = new LinkedHashSet<>();

    private final Scheduler scheduler;
    private final Observer<S, T> observer;
    private final LastOutcomes outcomes;
    private final Consumer<ResourceKey> changed;
    private final Consumer<ResourceKey> sameAfterAction;
    private final ExternalStateTable table = new ExternalStateTable();
    private final RepeatedActions repeatedActions = new RepeatedActions();
    private final Scheduler.Gate gate;
    private volatile boolean stopped;

    public ExternalStatePoller(
            Controller<S, T> controller,
            Scheduler scheduler,
            Observer<S, T> observer,
            LastOutcomes outcomes,
            Consumer<ResourceKey> changed,
            Consumer<ResourceKey> sameAfterAction) {
        controller.observations().forEach(observation -> {
            observations.put(observation.type(), observation);
            if (!(DeprecatedTypes.sourceOf(observation) instanceof ReferencedObjects<?, ?, ?, ?>)) {
                changeable.add(observation.type());
            }
        });
        this.scheduler = scheduler;
        this.observer = observer;
        this.outcomes = outcomes;
        this.changed = changed;
        this.sameAfterAction = sameAfterAction;
        this.gate = scheduler.gate();
    }

    /** @param threads makes the thread that schedules the polls */
    public Optional<Scheduler.Task> start(Scheduler threads, String name) {
        return observations.isEmpty() ? Optional.empty() : Optional.of(threads.fork(name, this::run));
    }

    public void stop() {
        stopped = true;
        gate.open();
    }

    /** The external state of a resource, by the names of its types. */
    public Map<String, ExternalState<?>> shown(ResourceKey key) {
        var states = new LinkedHashMap<String, ExternalState<?>>();
        observations.keySet().forEach(type -> states.put(type.getSimpleName(), shown(key, type)));
        return states;
    }

    /** Tells whether some external state of the resource still waits for a poll. */
    public boolean pending(ResourceKey key) {
        return shown(key).values().stream()
                .anyMatch(state -> state instanceof ExternalState.Unknown<?> unknown && unknown.pending());
    }

    public ExternalState<?> shown(ResourceKey key, Class<?> type) {
        return table.shown(new Slot(key, type));
    }

    public void track(ResourceKey key) {
        long now = scheduler.nanoTime();
        observations.forEach((type, observation) -> table.track(new Slot(key, type), observation.deadline(), now));
        gate.open();
    }

    /**
     * Polls all external state of a resource again, and has it reconciled afterwards.
     *
     * @return false if there is nothing to poll
     */
    public boolean refresh(ResourceKey key) {
        long soon = scheduler.nanoTime() + SHORTEST_INTERVAL.toNanos();
        observations.keySet().forEach(type -> table.refresh(new Slot(key, type), soon));
        gate.open();
        return !observations.isEmpty();
    }

    public void forget(ResourceKey key) {
        observations.keySet().forEach(type -> table.forget(new Slot(key, type)));
        repeatedActions.forget(key);
    }

    /**
     * {@inheritDoc}
     *
     * <p>Without external state nothing can show the effect of an action, so it may always begin.
     */
    @Override
    public Duration untilRepeat(ResourceKey key, PlannedAction action) {
        long now = scheduler.nanoTime();
        var last = repeatedActions.last(key, action);
        if (changeable.isEmpty() || last.isEmpty() || showsEffect(key)) {
            return Duration.ZERO;
        }
        long left = last.get().notBefore() - now;
        boolean perhaps = effects(key).anyMatch(ExternalStateTable.Effect.PERHAPS::equals);
        if (left <= 0
                && slots(key)
                        .allMatch(slot -> table.polledSince(slot, last.get().notBefore()))) {
            LOG.warn(
                    "an external action is repeated because its effect does not show object={} action=\"{}\" times={}",
                    key,
                    action.action(),
                    last.get().times() + 1);
            return Duration.ZERO;
        }
        if (left <= 0 || perhaps) {
            slots(key).forEach(slot -> table.pollAndReport(slot, now + SHORTEST_INTERVAL.toNanos()));
            gate.open();
        }
        return left > 0 ? Duration.ofNanos(left) : RepeatedActions.DELAY.first();
    }

    private Stream<Slot> slots(ResourceKey key) {
        return changeable.stream().map(type -> new Slot(key, type));
    }

    private Stream<ExternalStateTable.Effect> effects(ResourceKey key) {
        return slots(key).map(table::effect);
    }

    private boolean showsEffect(ResourceKey key) {
        return effects(key).anyMatch(ExternalStateTable.Effect.SHOWN::equals);
    }

    @Override
    public void actionDone(ResourceKey key, PlannedAction action, List<PlannedAction> plan) {
        if (!changeable.isEmpty()) {
            repeatedActions.done(key, action, plan, scheduler.nanoTime());
        }
    }

    @Override
    public void actionBegins(ResourceKey key) {
        slots(key).forEach(table::actionBegins);
    }

    @Override
    public void actionEnds(ResourceKey key) {
        long now = scheduler.nanoTime();
        slots(key).forEach(slot -> table.actionEnds(slot, now));
        gate.open();
    }

    /** Sets the polling intervals for the current observation. */
    public void pace(Observed<S, T> seen) {
        if (observations.isEmpty()) {
            return;
        }
        long now = scheduler.nanoTime();
        observations.forEach((type, observation) -> {
            var slot = new Slot(seen.resource().key(), type);
            table.track(slot, observation.deadline(), now); // its namespace may have been selected only now
            table.pace(slot, interval(observation, seen), now);
        });
        gate.open();
    }

    public boolean stuck() {
        return table.stuck();
    }

    private void run() {
        try {
            while (!stopped) {
                long ticket = gate.ticket();
                long now = scheduler.nanoTime();
                giveUp(now);
                for (var next = table.begin(now); next.isPresent(); next = table.begin(now)) {
                    start(next.get());
                }
                gate.await(ticket, Duration.ofNanos(table.idleFor(now, IDLE_WAIT.toNanos())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        table.inFlight().forEach(Poll::interrupt);
    }

    private void start(Poll poll) {
        poll.runsIn(scheduler.fork("poll-" + poll.slot().type().getSimpleName(), () -> poll(poll)));
    }

    private void giveUp(long now) {
        for (var late : table.giveUp(RETRY_INTERVAL, now)) {
            Slot slot = late.poll().slot();
            LOG.warn(
                    "a poll of external state has exceeded its deadline object={} fact={}",
                    slot.key(),
                    slot.type().getSimpleName());
            late.poll().interrupt();
            if (late.changed()) {
                changed.accept(slot.key());
            }
        }
    }

    private void poll(Poll poll) {
        Slot slot = poll.slot();
        var observation = observations.get(slot.type());
        @Nullable Observed<S, T> seen = null;
        ExternalState<?> state;
        try {
            seen = observer.read(slot.key(), outcomes.of(slot.key()), this::shown)
                    .orElse(null);
            state = seen == null || observation == null
                    ? ExternalState.unknown("the resource does not exist")
                    : known(observer.poll(observation, seen));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            state = ExternalState.unknown("interrupted");
        } catch (Exception e) {
            scheduler.caught("the observation of " + slot.type().getSimpleName() + " of " + slot.key(), e);
            state = ExternalState.unknown(e.getMessage() == null ? e.toString() : e.getMessage());
        }
        Duration interval = seen == null || observation == null ? RETRY_INTERVAL : interval(observation, seen);
        long now = scheduler.nanoTime();
        switch (table.end(poll, state, interval, now)) {
            case CHANGED -> {
                slots(slot.key())
                        .filter(other -> !other.equals(slot) && changeable.contains(slot.type()))
                        .forEach(other -> table.actionsHadEffect(other, now));
                scheduler.externalStateChanged(slot.type().getSimpleName() + " of " + slot.key());
                changed.accept(slot.key());
            }
            case SAME_BUT_AWAITED -> changed.accept(slot.key());
            case SAME_AFTER_ACTION -> sameAfterAction.accept(slot.key());
            case NONE -> {}
        }
        gate.open();
    }

    private static <E> ExternalState<E> known(@Nullable E value) {
        return value == null ? ExternalState.unknown("the source gave no answer") : ExternalState.known(value);
    }

    private static <S, T> Duration interval(Controller.Observation<S, T, ?> observation, Observed<S, T> seen) {
        try {
            Duration interval = observation.interval().apply(seen);
            return interval.compareTo(SHORTEST_INTERVAL) < 0 ? SHORTEST_INTERVAL : interval;
        } catch (RuntimeException e) {
            LOG.warn(
                    "the polling interval could not be determined fact={}",
                    observation.type().getSimpleName(),
                    e);
            return RETRY_INTERVAL;
        }
    }
}
