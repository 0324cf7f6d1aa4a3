package io.operatorlib.internal.engine.polls;

import com.google.common.base.Throwables;
import com.google.gson.JsonObject;
import io.operatorlib.ExternalState;
import io.operatorlib.ExternalState.Cause;
import io.operatorlib.Observed;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredPoll;
import io.operatorlib.internal.engine.attempt.LastOutcomes;
import io.operatorlib.internal.engine.attempt.StepListener;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.engine.observe.Observer;
import io.operatorlib.internal.engine.observe.Polled;
import io.operatorlib.internal.engine.observe.ReferencedObjects;
import io.operatorlib.internal.engine.places.LargeCalls;
import io.operatorlib.internal.engine.places.PlaceRules;
import io.operatorlib.internal.engine.places.WaitingCall;
import io.operatorlib.internal.engine.plan.ActionListener;
import io.operatorlib.internal.engine.plan.PlannedAction;
import io.operatorlib.internal.engine.polls.ExternalStateTable.Slot;
import io.operatorlib.internal.engine.systems.ManagedKind;
import io.operatorlib.internal.engine.systems.ManagedSystems;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.log.LogScope;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.pods.OutdatedAnswer;
import io.operatorlib.internal.queue.Backoff;
import io.operatorlib.internal.queue.Shares;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Polls the state of external systems in the background, each poll in its own thread.
 * {@link ExternalStateTable} decides when.
 */
public final class ExternalStatePoller<S, T> implements ActionListener {
    private static final Logger LOG = Loggers.get(ExternalStatePoller.class);

    /** Polls spend most of their time waiting for a reply: this many keep the state of hundreds of resources fresh. */
    public static final int PLACES = 8;

    /** The least time between two polls of a source, so that it has time for other clients. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(50);

    /** The interval after a poll that could not determine its own. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /**
     * How long the reconcile of an edit waits for the polls. Most sources answer in this time, so that conditions do not turn
     * unknown at each edit; a slow one does not hold up the edit.
     */
    private static final Duration AWAITED_AFTER_EDIT = Duration.ofSeconds(1);

    /** The parsed resource, and the decoded one. */
    private static final int TREES_OF_POLL = 2;

    private static final Duration IDLE_WAIT = Duration.ofHours(1);

    private final Map<Class<?>, DeclaredPoll<S, T>> polls = new LinkedHashMap<>();

    /** The types of state that external actions can change: all but objects of Kubernetes. */
    private final Set<Class<?>> changeable = new LinkedHashSet<>();

    private final Declarations<S, T> controller;
    private final Scheduler scheduler;
    private final Observer<S, T> observer;
    private final ManagedSystems<S, T> systems;
    private final LastOutcomes outcomes;
    private final Consumer<ResourceKey> changed;
    private final Consumer<ResourceKey> sameAfterAction;
    private final PollMonitor monitor;
    private final LargeCalls largePolls;
    private final ExternalStateTable table;
    private final RepeatedActions repeatedActions = new RepeatedActions();

    private final ListingTurns<S, T> turns;
    private final Scheduler.Gate gate;
    private volatile boolean stopped;

    /** @param retries the delays after failed polls; empty if those keep their interval */
    public ExternalStatePoller(
            Declarations<S, T> controller,
            Scheduler scheduler,
            Observer<S, T> observer,
            ManagedSystems<S, T> systems,
            LastOutcomes outcomes,
            Consumer<ResourceKey> changed,
            Consumer<ResourceKey> sameAfterAction,
            PollMonitor monitor,
            Optional<Backoff> retries,
            PlaceRules places,
            LargeCalls largePolls) {
        this.largePolls = largePolls;
        this.monitor = monitor;
        this.table = new ExternalStateTable(retries, places, this::report);

        this.turns = new ListingTurns<>(places.places(), table, scheduler);
        controller.polls().forEach(declared -> {
            polls.put(declared.type(), declared);
            if (!declared.readsObjects()) {
                changeable.add(declared.type());
            }
        });
        this.controller = controller;
        this.scheduler = scheduler;
        this.observer = observer;
        this.systems = systems;
        this.outcomes = outcomes;
        this.changed = changed;
        this.sameAfterAction = sameAfterAction;
        this.gate = scheduler.gate();
    }

    /** @param threads makes the thread that schedules the polls */
    public Optional<Scheduler.Task> start(Scheduler threads, String name) {
        return polls.isEmpty() ? Optional.empty() : Optional.of(threads.fork(name, this::run));
    }

    public void stop() {
        stopped = true;
        monitor.close();
        gate.open();
    }

    /** The external state of a resource, by the names of its types. */
    public Map<String, ExternalState<?>> shown(ResourceKey key) {
        var states = new LinkedHashMap<String, ExternalState<?>>();
        Optional<StoredObject> resource = observer.selected(key);
        for (Class<?> type : polls.keySet()) {
            Polled polled = resource.map(stored -> shown(stored, type)).orElse(Polled.NOT_YET);
            states.put(type.getSimpleName(), polled.state());
        }
        return states;
    }

    /** Tells whether some external state of the resource still waits for a poll. */
    public boolean pending(ResourceKey key) {
        return shown(key).values().stream()
                .anyMatch(state -> state instanceof ExternalState.Unknown<?> unknown && unknown.pending());
    }

    public Polled shown(StoredObject resource, Class<?> type) {
        return table.shown(new Slot(resource.key(), type), resource.specFingerprint());
    }

    /** Polls again what may depend on a change of a resource, other than one of its status. */
    public void resourceChanged(StoredObject before, StoredObject after) {
        if (polls.isEmpty()) {
            return;
        }
        long now = scheduler.nanoTime();
        if (after.deleting() && !before.deleting()) {
            allSlots(after.key()).forEach(slot -> table.deleted(slot, now));
        }
        if (before.specFingerprint() != after.specFingerprint()) {
            allSlots(after.key()).forEach(slot -> table.edited(slot, now));
        } else if (!labelsAndAnnotations(before).equals(labelsAndAnnotations(after))) {
            allSlots(after.key()).forEach(slot -> table.inputChanged(slot, now));
        }
        gate.open();
    }

    private static List<JsonObject> labelsAndAnnotations(StoredObject resource) {
        JsonObject metadata = Json.object(resource.json(), "metadata");
        return List.of(Json.object(metadata, "labels"), Json.object(metadata, "annotations"));
    }

    /** Polls one state of a resource early, because an object that its source has read has changed. */
    public void inputChanged(ResourceKey key, Class<?> type) {
        table.inputChanged(new Slot(key, type), scheduler.nanoTime());
        gate.open();
    }

    /** Repeats the failed polls of a resource, and hastens the listings that its next plan needs, because an object that it owns or watches has changed. */
    public void objectChanged(ResourceKey key) {
        if (!polls.isEmpty()) {
            long now = scheduler.nanoTime();
            allSlots(key).forEach(slot -> table.retryIfFailed(slot, now));
            allSlots(key).filter(this::isListing).forEach(slot -> table.hastenAfterAction(slot, now));
            gate.open();
        }
    }

    /** Lists the objects early that a resource has in its host. */
    public void hostChanged(ResourceKey key) {
        long now = scheduler.nanoTime();
        allSlots(key)
                .filter(slot ->
                        systems.find(slot.type()).filter(ManagedKind::isHosted).isPresent())
                .forEach(slot -> table.inputChanged(slot, now));
        gate.open();
    }

    /** How long a reconcile should still wait for the polls after an edit. The end of each of them triggers a reconcile. */
    public Duration awaitedAfterEdit(ResourceKey key) {
        if (polls.isEmpty()) {
            return Duration.ZERO;
        }
        long now = scheduler.nanoTime();
        return Duration.ofNanos(allSlots(key)
                .flatMap(slot -> table.editedAt(slot).stream())
                .mapToLong(edited -> edited + AWAITED_AFTER_EDIT.toNanos() - now)
                .reduce(0, Math::max));
    }

    private Stream<Slot> allSlots(ResourceKey key) {
        return polls.keySet().stream().map(type -> new Slot(key, type));
    }

    public void track(ResourceKey key) {
        long now = scheduler.nanoTime();
        polls.forEach((type, declared) -> table.track(new Slot(key, type), declared.deadline(), now));
        gate.open();
    }

    /**
     * Polls all external state of a resource again, and has it reconciled afterwards.
     *
     * @return false if there is nothing to poll
     */
    public boolean refresh(ResourceKey key) {
        long soon = scheduler.nanoTime() + SHORTEST_INTERVAL.toNanos();
        polls.keySet().forEach(type -> table.refresh(new Slot(key, type), soon));
        gate.open();
        return !polls.isEmpty();
    }

    public void forget(ResourceKey key) {
        allSlots(key).forEach(slot -> {
            table.forget(slot);
            if (turns.forget(slot)) {
                gate.open();
            }
        });
        repeatedActions.forget(key);
        monitor.forget(key);
        systems.forget(key);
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
    public void actionDone(ResourceKey key, PlannedAction action, Optional<Set<PlannedAction>> plan) {
        if (!changeable.isEmpty()) {
            plan.ifPresent(actions -> repeatedActions.keepOnly(key, actions));
            repeatedActions.done(key, action, scheduler.nanoTime());
        }
    }

    @Override
    public void actionBegins(ResourceKey key) {
        slots(key).forEach(table::actionBegins);
    }

    @Override
    public void actionEnds(ResourceKey key) {
        pollAfterAction(slots(key).filter(slot -> !isListing(slot)));
    }

    /** A listing waits for the end of the plan, because the next write would only make it outdated. */
    @Override
    public void planEnds(ResourceKey key) {
        if (slots(key).anyMatch(this::isListing)) {
            pollAfterAction(slots(key).filter(this::isListing));
        }
    }

    private void pollAfterAction(Stream<Slot> slots) {
        long now = scheduler.nanoTime();
        slots.forEach(slot -> table.actionEnds(slot, now));
        gate.open();
    }

    private boolean isListing(Slot slot) {
        return systems.find(slot.type()).isPresent();
    }

    /** Sets the polling intervals for the current observation, and starts the polls whose inputs have changed. */
    public void pace(Observed<S, T> seen) {
        if (polls.isEmpty()) {
            return;
        }
        long now = scheduler.nanoTime();
        polls.forEach((type, declared) -> {
            var slot = new Slot(seen.resource().key(), type);
            table.track(slot, declared.deadline(), now); // its namespace may have been selected only now
            if (!declared.inputs().isEmpty()
                    && table.compareInputs(
                            slot, fingerprintInputs(declared, seen), now + SHORTEST_INTERVAL.toNanos())) {
                noteChange(slot, now);
                repeatedActions.forget(slot.key()); // a restart may have undone the effect of the last one
            }
            table.pace(slot, interval(declared, seen), now);
        });
        gate.open();
    }

    private Object fingerprintInputs(DeclaredPoll<S, T> declared, Observed<S, T> seen) {
        try {
            return declared.inputs().stream()
                    .map(input -> input.fingerprint(seen))
                    .toList();
        } catch (RuntimeException e) {
            return e.getClass(); // the poll meets the same exception, and reports it
        }
    }

    /** Tells whether the state of the members is about to arrive. No plan is made before, or each action and each restart would change the conditions. */
    public boolean awaitMembers(Observed<S, T> seen) {
        return !seen.deleting()
                && controller.members().isPresent()
                && seen.externalState(controller.members().get().state()) instanceof ExternalState.Unknown<?> unknown
                && unknown.pending();
    }

    /** Notes in an observation that its answer about the members is older than a change of their pods. The next answer then causes a reconcile. */
    public void noteOutdatedAnswer(Observed.Builder<S, T> observation) {
        controller.members().ifPresent(members -> {
            Observed<S, T> seen = observation.build();
            var slot = new Slot(seen.meta().key(), members.state());
            ExternalState<?> state = seen.externalState(slot.type());
            Object inputs = fingerprintInputs(Objects.requireNonNull(polls.get(slot.type())), seen);
            if (state.known().isPresent() && !table.isCurrent(slot, state, inputs)) {
                observation.owned(OutdatedAnswer.class, List.of(OutdatedAnswer.OF_MEMBERS));
                table.refresh(slot, scheduler.nanoTime() + SHORTEST_INTERVAL.toNanos());
                gate.open();
            }
        });
    }

    /** The state of members is polled faster while it changes. */
    private void noteChange(Slot slot, long now) {
        if (controller
                .members()
                .filter(members -> members.state().equals(slot.type()))
                .isPresent()) {
            table.noteChange(slot, now);
        }
    }

    public boolean stuck() {
        return table.stuck();
    }

    /** The polls that are waiting for their source. */
    public List<WaitingCall> listWaiting() {
        long now = scheduler.nanoTime();
        return table.listWaiting(now).stream()
                .map(poll -> new WaitingCall(poll.slot.key(), describe(poll.slot), Duration.ofNanos(now - poll.began)))
                .toList();
    }

    /** One line for each listing that waits for a place at its server. */
    public Stream<String> describeLines() {
        return turns.describeLines(slot -> slot.key() + ": " + describe(slot));
    }

    private String describe(Slot slot) {
        return (isListing(slot) ? "the listing of " : "the poll of ")
                + slot.type().getSimpleName();
    }

    private void run() {
        try {
            while (!stopped) {
                long ticket = gate.ticket();
                long now = scheduler.nanoTime();
                giveUp(now);
                long atMost = Math.min(turns.endGrace(now), IDLE_WAIT.toNanos());
                table.updatePlaces(now, this::hasOwnLimit);
                for (var next = table.begin(now); next.isPresent(); next = table.begin(now)) {
                    start(next.get());
                }
                gate.await(ticket, Duration.ofNanos(table.idleFor(now, atMost)));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        table.inFlight().forEach(Poll::interrupt);
    }

    /**
     * Tells whether the server of a poll is protected without the places. An external system limits the listings at each of its servers, and a
     * resource's own server gets one poll of a type at a time. All resources read their objects from the same API server.
     */
    private boolean hasOwnLimit(Poll poll) {
        DeclaredPoll<S, T> declared = declarationOf(poll);
        return declared.source() instanceof DeclaredPoll.ExternalObjects
                || (controller.serverPerResource() && !declared.readsObjects());
    }

    private DeclaredPoll<S, T> declarationOf(Poll poll) {
        return Objects.requireNonNull(polls.get(poll.slot.type()), "a slot has a source");
    }

    private void start(Poll poll) {
        poll.runsIn(scheduler.fork("poll-" + poll.slot.type().getSimpleName(), () -> {
            try {
                poll(poll);
            } finally {
                table.release(poll);
            }
        }));
    }

    private void giveUp(long now) {
        for (var late : table.giveUp(RETRY_INTERVAL, now)) {
            Slot slot = late.poll().slot;
            LOG.warn(
                    "a poll of external state has exceeded its deadline object={} fact={}",
                    slot.key(),
                    slot.type().getSimpleName());
            systems.find(slot.type()).ifPresent(kind -> {
                kind.noteOverdue(slot.key());
                turns.noteOverdue(late.poll(), now);
            });
            late.poll().interrupt();
            if (late.changed()) {
                changed.accept(slot.key());
            }
        }
    }

    private void poll(Poll poll) {
        Slot slot = poll.slot;
        Optional<StoredObject> resource = observer.selected(slot.key());
        Duration delay = resource.flatMap(_ -> systems.find(slot.type()))
                .map(kind -> kind.untilListing(slot.key()))
                .orElse(Duration.ZERO);
        if (!delay.isZero()) {
            table.postpone(poll, scheduler.nanoTime() + delay.toNanos());
        } else if (resource.isEmpty() || awaitsReads(slot, resource.get())) {
            table.postpone(poll, scheduler.nanoTime() + RETRY_INTERVAL.toNanos());
            if (resource.isPresent() && !awaitsReads(slot, resource.get())) {
                table.resume(slot, scheduler.nanoTime()); // they have ended in between
            }
        } else {
            pollIfItFits(poll, resource.get());
        }
        turns.end(poll);
        gate.open();
    }

    /** Objects that a resource names are read first, because they often have the credentials for an external system. */
    private boolean awaitsReads(Slot slot, StoredObject resource) {
        return changeable.contains(slot.type())
                && polls.keySet().stream()
                        .anyMatch(type -> !changeable.contains(type)
                                && shown(resource, type).isPending());
    }

    private void pollIfItFits(Poll poll, StoredObject resource) {
        long bytes = observer.estimateMemory(resource, TREES_OF_POLL);
        if (!largePolls.tryBegin(Map.entry(this, poll.slot), bytes, scheduler.nanoTime())) {
            table.postpone(poll, scheduler.nanoTime() + LargeCalls.RECHECK.toNanos());
            return;
        }
        poll.memory = bytes;
        SeenSecrets secrets = observer.secretsSeenBy(resource.key());
        try {
            LogScope.run(secrets::conceal, () -> poll(poll, resource, secrets));
        } finally {
            observer.forgetSecretsIfGone(resource.key());
            largePolls.end(bytes);
        }
    }

    private void poll(Poll poll, StoredObject resource, SeenSecrets secrets) {
        Slot slot = poll.slot;
        var declared = declarationOf(poll);
        poll.spec = resource.specFingerprint();
        @Nullable Observed<S, T> seen = null;
        Polled state;
        try {
            seen = observer.read(resource, outcomes.of(slot.key()), this::shown, secrets);
            poll.memory =
                    observer.estimateMemory(resource, TREES_OF_POLL); // the observation may have found more objects
            Optional<Polled> result = callIfDue(poll, seen, secrets);
            if (result.isEmpty()) {
                return;
            }
            state = result.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            state = Polled.failed("interrupted", Cause.Type.SOURCE_FAILED);
        } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            state = Polled.failed(Cause.Type.SOURCE_FAILED, e);
        } catch (Error e) {
            String texts = Throwables.getCausalChain(e).toString();
            if (secrets.conceal(texts).equals(texts)) {
                throw e;
            }
            state = Polled.failed(
                    Cause.Type.SOURCE_FAILED, e); // the death of the thread would be logged with the value
        }
        state = state.conceal(secrets);
        Polled substitute = poll.substitute;
        if (state.isError() && substitute != null) {
            LOG.warn(
                    "a deletion goes on without a new listing, because the last one was empty object={} state={}",
                    slot.key(),
                    slot.type().getSimpleName());
            state = substitute;
        }
        reportException(slot, state.cause(), seen);
        Duration interval = seen == null ? RETRY_INTERVAL : interval(declared, seen);
        if (scheduler instanceof StepListener listener && changeable.contains(slot.type())) {
            listener.polled(controller.kind().kind() + " " + slot.key(), slot.type(), state.state(), interval);
        }
        ended(poll, state, interval);
    }

    /** Returns empty if the poll was postponed. */
    private Optional<Polled> callIfDue(Poll poll, Observed<S, T> seen, SeenSecrets secrets) throws Exception {
        DeclaredPoll<S, T> declared = declarationOf(poll);
        if (!declared.inputs().isEmpty()) {
            poll.inputs = fingerprintInputs(declared, seen);
            Optional<String> awaited = declared.findAwaited(seen);
            if (awaited.isPresent()) {
                return awaited.map(Polled::notDue);
            }
        }
        Optional<ManagedKind<S, T, ?>> kind = systems.find(declared.type());
        return kind.isPresent() ? list(poll, kind.get(), seen) : Optional.of(observer.poll(declared, seen, secrets));
    }

    /**
     * Lists the objects of a resource, or postpones the poll and returns empty.
     *
     * <ol>
     *   <li>A listing is postponed during a pause for which its server has asked.
     *   <li>It calls the server if it has a place there.
     *   <li>Otherwise it stands in the server's line. If that server is silent, the last listing no longer counts, because the next
     *       may be many timeouts away. Only a deletion that can go on with the last listing keeps it.
     * </ol>
     */
    private Optional<Polled> list(Poll poll, ManagedKind<S, T, ?> kind, Observed<S, T> seen) throws Exception {
        Duration pause = kind.untilResumed(seen);
        if (!pause.isZero()) {
            table.postpone(poll, scheduler.nanoTime() + pause.toNanos());
            return Optional.empty();
        }
        Optional<Polled> substitute = kind.findSubstitute(seen).map(Polled::answer);
        if (turns.enter(poll, kind, seen)) {
            poll.substitute = substitute.orElse(null);
            return Optional.of(turns.list(poll, kind, seen));
        }
        if (kind.isSilent(poll.slot.key())
                && seen.externalState(poll.slot.type()).known().isPresent()
                && substitute.isEmpty()) {
            return Optional.of(Polled.AFTER_SILENCE);
        }
        table.postpone(poll, scheduler.nanoTime() + Shares.RECHECK.toNanos());
        return Optional.empty();
    }

    private void report(Slot slot, Polled result) {
        if (!stopped && !result.isPending()) { // a stop interrupts the polls
            monitor.ended(slot, result);
        }
    }

    private void reportException(Slot slot, @Nullable Cause cause, @Nullable Observed<S, T> seen) {
        if (cause == null || cause.exception() == null) {
            return;
        }
        String where = "the observation of " + slot.type().getSimpleName() + " of " + slot.key();
        if (scheduler instanceof StepListener listener && lacksInput(slot, cause, seen)) {
            listener.caughtWithoutInput(where, cause.exception());
        } else {
            scheduler.caught(where, cause.exception());
        }
    }

    private boolean lacksInput(Slot slot, Cause cause, @Nullable Observed<S, T> seen) {
        return changeable.contains(slot.type())
                ? seen != null && ReferencedObjects.isAnyUnknown(controller, seen)
                : cause.type() == Cause.Type.NOT_FOUND;
    }

    private void ended(Poll poll, Polled state, Duration interval) {
        Slot slot = poll.slot;
        long now = scheduler.nanoTime();
        var change = table.end(poll, state, interval, now);
        if (change != ExternalStateTable.Change.NONE) {
            noteChange(slot, now);
        }
        if (!changeable.contains(slot.type())) {
            slots(slot.key()).forEach(other -> table.resume(other, now));
        }
        switch (change) {
            case CHANGED -> {
                allSlots(slot.key())
                        .filter(other -> !other.equals(slot))
                        .forEach(other -> stateChanged(slot, state, other, now));
                scheduler.externalStateChanged(slot.type().getSimpleName() + " of " + slot.key());
                // a listing follows each failed write, so a counter in it would end each backoff
                (isListing(slot) ? sameAfterAction : changed).accept(slot.key());
            }
            case SAME_BUT_AWAITED -> changed.accept(slot.key());
            case SAME_AFTER_ACTION -> sameAfterAction.accept(slot.key());
            case NONE -> {}
        }
    }

    /** What a changed state means for another one of the same resource. */
    private void stateChanged(Slot slot, Polled state, Slot other, long now) {
        if (changeable.contains(slot.type()) && changeable.contains(other.type())) {
            table.actionsHadEffect(other, now);
        }
        if (state.isKnown() && !changeable.contains(slot.type())) {
            table.inputChanged(other, now);
        } else if (state.isKnown()) {
            table.retryIfFailed(other, now);
        }
    }

    private Duration interval(DeclaredPoll<S, T> declared, Observed<S, T> seen) {
        try {
            Duration interval = systems.find(declared.type())
                    .map(kind -> kind.interval(seen.meta().key()))
                    .orElseGet(() -> declared.interval().apply(seen));
            return interval.compareTo(SHORTEST_INTERVAL) < 0 ? SHORTEST_INTERVAL : interval;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            LOG.warn(
                    "the polling interval could not be determined fact={}",
                    declared.type().getSimpleName(),
                    e);
            return RETRY_INTERVAL;
        }
    }
}
