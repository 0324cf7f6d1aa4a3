package io.operatorlib.internal.engine.status;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Condition;
import io.operatorlib.Kind;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.ValueInternals;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.MissingAnswers;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.NoOpWriteCache;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.AdoptedFields;
import io.operatorlib.internal.fields.StatusOwners;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Writes the status of a resource, if it has to change.
 *
 * <p><b>Guarantees.</b> The request names the version into which the report was merged, so nothing that another client writes
 * meanwhile is lost. Where several controllers reconcile one resource, the success of one does not hide the failure of
 * another in their common condition {@code Reconciled}. The status of a plan with a failed step is stored only where a reader can see that
 * failure.
 *
 * <p><b>Limits.</b> The status of a built-in kind is always stored, because Kubernetes defines it as what was observed: a ReplicaSet
 * counts its pods also while a quota refuses another one.
 */
public final class StatusWriter<S, T> {
    /** The effect that a status write is in a result. */
    public static final String STATUS = "Status";

    private static final StepName STEP = StepName.of(STATUS);

    private static final int UNPROCESSABLE = 422;

    /** Answers that do not depend on the status: no credentials, a timeout, too many requests, an overloaded server. */
    private static final Set<Integer> PASSING = Set.of(401, 408, 429, 502, 503, 504);

    /** After so many conflicts in a row the resource changes so often that a new observation is better. */
    private static final int ATTEMPTS = 4;

    /** A controller has a few types of conditions. More than this many are names of objects. */
    private static final int MOST_TYPES = 1_000;

    /** Short, because the status still reports the former outcome. */
    private static final Duration AFTER_NEW_OUTCOME = Duration.ofMillis(100);

    private static final Logger LOG = Loggers.get(StatusWriter.class);

    private final Kind<S, T> kind;
    private final Set<String> finalizers;
    private final StatusForm form;
    private final boolean custom;
    private final Codec codec;
    private final Writer writer;
    private final Rollouts rollouts;
    private final MissingAnswers answers;
    private final Scheduler scheduler;
    private final Predicate<Outcome.Failed> readyDespite;
    private final Set<String> reportedTypes = ConcurrentHashMap.newKeySet();

    /** The last failure of another manager that this controller has overwritten, by resource. */
    private final Map<ResourceKey, String> overwritten = new ConcurrentHashMap<>();

    public StatusWriter(
            Declarations<S, T> controller,
            StatusForm form,
            Codec codec,
            Caches caches,
            Writer writer,
            Scheduler scheduler,
            Predicate<Outcome.Failed> readyDespite,
            MissingAnswers answers) {
        this.answers = answers;
        this.readyDespite = readyDespite;
        this.kind = controller.kind();
        this.finalizers = Set.copyOf(controller.finalizers());
        if (!form.isPlain()) {
            StatusDocument.checkOwnConditions(kind);
        }
        this.form = form;
        this.custom = BuiltInKinds.known(KindRef.of(kind)).isEmpty();
        this.codec = codec;
        this.writer = writer;
        this.rollouts = new Rollouts(controller, caches);
        this.scheduler = scheduler;
    }

    /**
     * What became of a status and of the plan that reports it.
     *
     * @param refused why the status can never be written as it is; empty if that is not the case
     * @param hidden whether the plan has failed and the status has no place to say so
     */
    public record Written(ReconcileResult result, Optional<Failure> refused, boolean hidden) {
        /** A result that needs no Event. */
        public static Written of(ReconcileResult result) {
            return new Written(result, Optional.empty(), false);
        }
    }

    /** The status after a report, and whether that took a request. */
    private record Stored(JsonObject status, boolean changed) {
        boolean hides(Outcome outcome) {
            return outcome instanceof Outcome.Failed failed && !StatusDocument.shows(status, failed);
        }
    }

    /**
     * Writes what a plan reports, and the outcome of carrying it out. If the status is refused, the former one stays, and
     * its condition {@code Reconciled} tells why.
     *
     * @param withheld the plan's conditions that stay as they are stored, because a step before them has failed
     * @param knowsFailure whether the reconciler has read that the last plan has failed
     * @param result the result of carrying out the plan
     */
    public Written write(
            ReconcileAttempt attempt,
            Snapshot<S, T> from,
            Plan<T> plan,
            Set<Object> withheld,
            boolean knowsFailure,
            Outcome outcome,
            ReconcileResult result) {
        attempt.begin(STEP);
        boolean failed = outcome instanceof Outcome.Failed;
        boolean silent = isSilent(plan);
        Optional<Failure> pending = failed ? Optional.empty() : answers.findPending(from.seen());
        boolean hasNews = failed
                || plan.hasSteps()
                || StatusDocument.hasReason(
                        Json.object(from.object(), "status"),
                        Condition.RECONCILED,
                        MissingAnswers.FAILED,
                        MissingAnswers.PENDING)
                || (pending.isEmpty() && looksUnfinished(from));
        try {
            boolean adopted = adoptFields(attempt, from.object());
            if (silent && (!form.isOpen() || !hasNews)) {
                return new Written(adopted ? result.withEffect(STATUS) : result, Optional.empty(), failed);
            }
            boolean wouldLookDone = custom
                    && result.end() instanceof End.Failed
                    && !knowsFailure
                    && !isHarmless(outcome)
                    && !canShowFailure(from.object(), plan);
            Plan<T> reported = wouldLookDone ? ValueInternals.replace(plan, null, List.of()) : plan;
            Stored stored = store(attempt, from.object(), outcome, reported, withheld, pending);
            boolean changed = adopted || stored.changed();
            ReconcileResult next = requeueForNewOutcome(from, outcome, result);
            return new Written(changed ? next.withEffect(STATUS) : next, Optional.empty(), stored.hides(outcome));
        } catch (ApiException e) {
            if (e.conflict()) {
                return Written.of(result.withoutStatus(new End.Stale(e.status())));
            }
            var failure = Failure.of(STEP, e);
            return PASSING.contains(e.code())
                    ? Written.of(result.withoutStatus(new End.Failed(failure)))
                    : refused(attempt, from, outcome, result, failure);
        } catch (StaleObservationException e) {
            return Written.of(result.withoutStatus(new End.Stale(String.valueOf(e.getMessage()))));
        } catch (KubeApi.NoReplyException e) {
            return Written.of(result.withoutStatus(new End.Failed(Failure.of(STEP, e))));
        } catch (RuntimeException e) {
            scheduler.caught("the status of " + attempt.key(), e);
            return refused(attempt, from, outcome, result, Failure.of(STEP, e));
        }
    }

    /**
     * Tells whether the library has a condition in which to show a failed step. An open status has {@code Reconciled}, unless the CRD has
     * dropped the conditions from our last write. Any other needs a {@code Ready}, in the plan or stored.
     */
    private boolean canShowFailure(JsonObject object, Plan<T> plan) {
        JsonObject stored = Json.object(object, "status");
        if (form.isOpen()) {
            var owners = StatusOwners.of(object, this::isOwn, custom);
            return stored.has("conditions") || stored.keySet().stream().noneMatch(owners::wrote);
        }
        return StatusDocument.condition(stored, Condition.READY).isPresent()
                || plan.conditions().stream()
                        .anyMatch(condition -> condition.type().equals(Condition.READY))
                || (plan.status() != null
                        && StatusDocument.condition(codec.encodeObject(plan.status()), Condition.READY)
                                .isPresent());
    }

    /** Tells whether Flux and Helm would wait for a resource whose plan, which reports nothing, has been carried out. */
    private static boolean looksUnfinished(Snapshot<?, ?> from) {
        JsonObject status = Json.object(from.object(), "status");
        return StatusDocument.hasStandIn(status)
                || (!from.meta().deleting()
                        && StatusDocument.isOnlyBehind(status, from.meta().generation()));
    }

    /** A plain status may report the last outcome. No write of {@code Reconciled} starts the reconcile that sees a new outcome. */
    private ReconcileResult requeueForNewOutcome(Snapshot<S, T> from, Outcome outcome, ReconcileResult result) {
        boolean isNew = outcome instanceof Outcome.Failed failed
                ? failed.times() == 1
                : from.seen().lastOutcome() instanceof Outcome.Failed;
        if (!form.isPlain() || !isNew) {
            return result;
        }
        return switch (result.end()) {
            case End.Done(var _, var repeatAfter) ->
                result.withEnd(new End.Done(Optional.of(AFTER_NEW_OUTCOME), repeatAfter));
            case End.Failed(var failure, var _)
            when failure.terminal() -> result.withEnd(new End.Failed(failure, Optional.of(AFTER_NEW_OUTCOME)));
            // any other failure is retried soon
            case End.Failed _, End.Stale _, End.AwaitingWrites _, End.Delayed _, End.Gone _ -> result;
        };
    }

    /** Lets a status be written again of which the API server has dropped fields. */
    public void forgetDroppedFields() {
        writer.noOpWrites().forget(NoOpWriteCache.Part.STATUS);
        writer.noOpWrites().forget(NoOpWriteCache.Part.STATUS_COPY);
    }

    /** Takes over what a replaced program has written to the resource, and tells whether there was something. */
    private boolean adoptFields(ReconcileAttempt attempt, JsonObject observed) {
        if (AdoptedFields.ofResource(observed, writer.replaced()).isEmpty()) {
            return false;
        }
        var target = new ObjectRef(KindRef.of(kind), Json.key(observed));
        JsonObject current = writer.find(target, Json.uid(observed)).orElseGet(JsonObject::new);
        var adopted = AdoptedFields.ofResource(current, writer.replaced());
        if (adopted.isEmpty()) {
            return false;
        }
        adopted.finalizers().stream()
                .filter(name -> !finalizers.contains(name))
                .forEach(name -> LOG.warn(
                        "a finalizer of the former operator blocks deletions unless Controller.cleanup declares it"
                                + " resource=\"{}\" finalizer={}",
                        target,
                        name));
        var entries = adopted.asPatched(writer.managers().operator(), custom);
        writer.managedFields(attempt, target, current, entries);
        return true;
    }

    private Written refused(
            ReconcileAttempt attempt, Snapshot<S, T> from, Outcome outcome, ReconcileResult result, Failure why) {
        var reported = outcome instanceof Outcome.Failed failed
                ? failed
                : why.conceal(attempt.secrets()).toOutcome(scheduler.now(), 1);
        Report report = writeWithoutPlan(attempt, Optional.of(from.object()), reported);
        var after = switch (report) {
            case WRITTEN -> failed(result, why).withEffect(STATUS);
            case UNNECESSARY, HIDDEN -> failed(result, why);
            case REFUSED, FAILED -> result.withoutStatus(new End.Failed(why));
        };
        return new Written(after, Optional.of(why), outcome instanceof Outcome.Failed && report.needsEvent());
    }

    private static ReconcileResult failed(ReconcileResult result, Failure status) {
        return result.end() instanceof End.Failed ? result : result.withEnd(new End.Failed(status));
    }

    /** What became of a status write without a plan. */
    public enum Report {
        WRITTEN,
        /** The status says so already, or the resource does not exist. */
        UNNECESSARY,
        /** The status has no place for it, or shows the failure of another controller there. */
        HIDDEN,
        /** The API server never accepts it, for example because the kind has no status subresource. */
        REFUSED,
        FAILED;

        /** Tells whether only an Event can tell the user. */
        public boolean needsEvent() {
            return this == HIDDEN || this == REFUSED;
        }
    }

    /**
     * Writes into the condition {@code Reconciled} why there is no plan.
     *
     * @param object the resource; empty if it does not exist
     */
    public Report writeWithoutPlan(ReconcileAttempt attempt, Optional<JsonObject> object, Outcome.Failed outcome) {
        if (object.isEmpty() || !form.isOpen()) {
            return object.isEmpty() ? Report.UNNECESSARY : Report.HIDDEN;
        }
        try {
            Stored stored = store(attempt, object.get(), outcome, Plan.withoutStatus(), Set.of(), Optional.empty());
            if (stored.hides(outcome)) {
                return Report.HIDDEN;
            }
            return stored.changed() ? Report.WRITTEN : Report.UNNECESSARY;
        } catch (ApiException e) {
            return e.conflict() || PASSING.contains(e.code()) ? Report.FAILED : Report.REFUSED;
        } catch (KubeApi.NoReplyException | StaleObservationException _) {
            return Report.FAILED; // the failure itself is in the log
        }
    }

    /** Forgets a resource that no longer exists. */
    public void forget(ResourceKey key) {
        overwritten.remove(key);
    }

    /** Merges a report into the status of the observed resource. After a conflict it does so with the current one. */
    private Stored store(
            ReconcileAttempt attempt,
            JsonObject observed,
            Outcome outcome,
            Plan<T> plan,
            Set<Object> withheld,
            Optional<Failure> pendingPoll) {
        var target = new ObjectRef(KindRef.of(kind), Json.key(observed));
        String uid = Json.uid(observed);
        long generation = Json.number(0, observed, "metadata", "generation");
        JsonObject object = attempt.result(target).orElse(observed);
        for (int tried = 1; ; tried++) {
            JsonObject before = Json.object(object, "status");
            boolean plain = form.isPlain();
            JsonObject status = plain
                    ? mergePlain(attempt, object, outcome, plan, withheld)
                    : merge(attempt, object, generation, outcome, plan, withheld, pendingPoll);
            if (Json.equal(status, before)
                    || writer.noOpWrites().test(target, NoOpWriteCache.Part.STATUS, identify(status), object)) {
                return new Stored(before, false);
            }
            try {
                JsonObject result =
                        writer.status(attempt, target, object, status, StatusDocument.changedFields(before, status));
                if (!Json.equal(status, Json.object(result, "status"))) {
                    writer.noOpWrites().remember(target, NoOpWriteCache.Part.STATUS, identify(status), result);
                }
                // an equal failure of this controller changes nothing, so the other manager stays its author
                foreignFailure(object, generation)
                        .filter(_ -> foreignFailure(result, generation).isEmpty())
                        .ifPresent(failure -> overwritten.put(target.key(), failure));
                return new Stored(Json.object(result, "status"), true);
            } catch (ApiException e) {
                if (!plain && form.learnFrom(e, before, status)) {
                    continue;
                }
                // if another resource has taken the name, the UID is not the one that the patch tests for
                if (!e.notFound() && !e.conflict() && e.code() != UNPROCESSABLE) {
                    throw e;
                }
                Optional<JsonObject> current = e.notFound() ? Optional.empty() : writer.find(target, uid);
                if (current.isEmpty()) {
                    // The cache is behind. Children of a resource that no longer exists are garbage-collected, and
                    // would
                    // be created again from this observation.
                    writer.gone(attempt, target, uid);
                    throw new StaleObservationException(target.key() + " no longer exists: " + e.getMessage());
                }
                if (!e.conflict() || tried >= ATTEMPTS) {
                    throw e;
                }
                object = current.get();
                if (overwrites(before, status, Json.object(object, "status"))) {
                    writer.unknown(attempt, target);
                    throw e;
                }
            }
        }
    }

    /** What makes two writes the same. If the CRD drops the time of a condition, each reconcile would send a later one. */
    private JsonObject identify(JsonObject status) {
        return custom ? StatusDocument.withoutTimes(status) : status;
    }

    private JsonObject merge(
            ReconcileAttempt attempt,
            JsonObject object,
            long generation,
            Outcome outcome,
            Plan<T> plan,
            Set<Object> withheld,
            Optional<Failure> pendingPoll) {
        var owners = StatusOwners.of(object, this::isOwn, custom);
        var document = new StatusDocument(
                Json.object(object, "status"),
                owners,
                type -> owners.ownsCondition(type, reportedTypes::contains),
                form.isOpen(),
                generation,
                scheduler.now());
        if (!isSilent(plan)) {
            JsonObject planned = encodeStatus(attempt, plan);
            Optional.ofNullable(planned)
                    .flatMap(StatusDocument::findRepeatedType)
                    .ifPresent(type -> attempt.warn(
                            "ConditionRepeated",
                            "the status has several conditions of the type " + type
                                    + ": to store all, set ControllerOptions.plainStatus"));
            var concealed = new ArrayList<Condition>();
            for (Condition condition : plan.conditions()) {
                concealed.add(conceal(attempt, condition));
            }
            document.plan(planned, concealed);
            for (Condition condition : plan.conditions()) {
                if (withheld.contains(condition)) {
                    document.withhold(condition.type());
                }
            }
        } else if (outcome instanceof Outcome.Done && pendingPoll.isEmpty()) {
            document.advanceGeneration();
        }
        complete(document, attempt, object, generation, outcome);
        pendingPoll
                .filter(_ -> form.isOpen())
                .map(poll -> poll.toOutcome(scheduler.now(), 1))
                .ifPresent(poll -> document.awaitPoll(poll, isHarmless(poll)));
        return document.json();
    }

    private JsonObject mergePlain(
            ReconcileAttempt attempt, JsonObject object, Outcome outcome, Plan<T> plan, Set<Object> withheld) {
        var owners = StatusOwners.of(object, this::isOwn, custom);
        var status =
                new PlainStatus(Json.object(object, "status"), owners, encodeStatus(attempt, plan), scheduler.now());
        for (Condition condition : plan.conditions()) {
            if (withheld.contains(condition)) {
                status.keep(condition.type());
            } else {
                status.report(conceal(attempt, condition));
            }
        }
        if (custom && !isSilent(plan) && judgeForReady(attempt, outcome) instanceof Outcome.Failed failed) {
            status.doubtReady(failed);
        }
        return status.json();
    }

    /** Conceals the messages of the status's own conditions. Its other fields are data, and stay exact. */
    private @Nullable JsonObject encodeStatus(ReconcileAttempt attempt, Plan<T> plan) {
        if (plan.status() == null) {
            return null;
        }
        JsonObject status = codec.encodeObject(plan.status());
        for (JsonObject condition : Json.objects(status, "conditions")) {
            if (condition.get("message") instanceof JsonPrimitive message && message.isString()) {
                condition.addProperty("message", attempt.secrets().conceal(message.getAsString()));
            }
        }
        return status;
    }

    /** Comes before a long message is shortened, which could leave a part of a value. */
    private static Condition conceal(ReconcileAttempt attempt, Condition planned) {
        return new Condition(
                planned.type(),
                planned.status(),
                planned.reason(),
                attempt.secrets().conceal(planned.message()));
    }

    private static boolean isSilent(Plan<?> plan) {
        return plan.status() == null && plan.conditions().isEmpty();
    }

    /**
     * Tells whether another client has just changed a field that the report changes, too. The plan may have been made from its
     * former value, as where several controllers share a list.
     */
    private static boolean overwrites(JsonObject before, JsonObject reported, JsonObject current) {
        List<String> theirs = StatusDocument.changedFields(before, current);
        return StatusDocument.changedFields(before, reported).stream()
                .anyMatch(name ->
                        !name.equals("conditions") && !name.equals("observedGeneration") && theirs.contains(name));
    }

    /** What no present controller has written is any controller's to remove: the one that reports it writes it again. */
    private boolean isOwn(String manager) {
        return manager.equals(writer.statusManager())
                || (writer.managers().ours(manager) && !writer.managers().writesStatus(manager));
    }

    /** Adds what the library knows to what the plan has reported. */
    private void complete(
            StatusDocument document, ReconcileAttempt attempt, JsonObject object, long generation, Outcome outcome) {
        if (reportedTypes.size() < MOST_TYPES) {
            reportedTypes.addAll(document.types());
        }
        if (custom) {
            document.doubtReady(
                    judgeForReady(attempt, outcome),
                    () -> form.isOpen() ? rollouts.unfinished(attempt, Json.uid(object)) : Optional.empty());
        }
        if (!form.isOpen()) {
            return;
        }
        // A controller of this operator ends its own failure. Another manager may be gone, as after a restore from a
        // backup:
        // its failure counts once it has written it a second time.
        boolean yields = foreignFailure(object, generation)
                .filter(failure -> failure.equals(overwritten.get(attempt.key()))
                        || StatusOwners.authorOf(object, Condition.RECONCILED)
                                .filter(writer.managers()::writesStatus)
                                .isPresent())
                .isPresent();
        if (yields) {
            document.keep(Condition.RECONCILED);
        } else {
            document.report(StatusDocument.reconciled(outcome));
        }
    }

    /** The outcome as it concerns {@code Ready}. A failed Job counts as a failed step, and a harmless failure as none. */
    private Outcome judgeForReady(ReconcileAttempt attempt, Outcome outcome) {
        if (outcome instanceof Outcome.Failed && !isHarmless(outcome)) {
            return outcome;
        }
        for (Failure job : attempt.failedJobs()) {
            Outcome failed = job.conceal(attempt.secrets()).toOutcome(scheduler.now(), 1);
            if (!isHarmless(failed)) {
                return failed;
            }
        }
        return new Outcome.Done();
    }

    private boolean isHarmless(Outcome outcome) {
        try {
            return outcome instanceof Outcome.Failed failed
                    && ValueInternals.failureOf(failed).alone()
                    && readyDespite.test(failed);
        } catch (RuntimeException e) {
            LOG.warn("the test of ControllerOptions.readyDespite has thrown an exception", e);
            return false; // the status must still show the failure of the step
        }
    }

    /** The generation and reason of a failure that another manager reports for this generation. */
    private Optional<String> foreignFailure(JsonObject object, long generation) {
        return StatusDocument.condition(Json.object(object, "status"), Condition.RECONCILED)
                .filter(condition -> Json.text(condition, "status").equals(Condition.Status.FALSE.text())
                        && Json.number(0, condition, "observedGeneration") == generation)
                .filter(_ -> StatusOwners.authorOf(object, Condition.RECONCILED)
                        .filter(author -> !author.equals(writer.statusManager()))
                        .isPresent())
                .map(condition -> generation + " " + Json.text(condition, "reason"));
    }
}
