package io.operatorlib.internal.engine.steps;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.ExternalAction;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredHandler;
import io.operatorlib.internal.engine.attempt.ActionError;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.objects.JobRecord;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.objects.VerifiedApplies;
import io.operatorlib.internal.engine.objects.WorkloadApplier;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.secrets.SecretGenerator;
import io.operatorlib.internal.engine.secrets.SuppliedSecrets;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.NoOpWriteCache;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.spi.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Carries out one step of a plan, unless it would change nothing.
 *
 * <p><b>Guarantees.</b> An object of a kind that the API server does not serve does not exist, so that its deletion succeeds.
 * Deletes and patches name the UID of the observed object, so they cannot reach a successor of its name.
 */
public final class StepRunner<S, T> {
    private static final KindRef JOBS = BuiltInKinds.of(V1Job.class);

    private final List<DeclaredHandler<S, T>> handlers;
    private final Codec codec;
    private final ObjectWriter objects;
    private final Writer writer;
    private final Patcher patcher;
    private final VerifiedApplies verified;
    private final SecretGenerator<S, T> secrets;
    private final WorkloadApplier<S, T> workloads;

    public StepRunner(
            Declarations<S, T> controller,
            Codec codec,
            ObjectWriter objects,
            VerifiedApplies verified,
            Scheduler scheduler) {
        this.handlers = controller.handlers();
        this.codec = codec;
        this.objects = objects;
        this.writer = objects.writer();
        this.verified = verified;
        this.patcher = new Patcher(objects, writer, codec);
        this.secrets = new SecretGenerator<>(controller, objects, scheduler::random);
        this.workloads = new WorkloadApplier<>(objects, writer, scheduler);
    }

    public ObjectWriter objects() {
        return objects;
    }

    /**
     * Carries out a step, and tells whether it changed something.
     *
     * @throws StaleObservationException if the cluster has changed since the observation
     * @throws Exception if it failed
     */
    public boolean run(ReconcileAttempt attempt, Step step, List<Step> plan, Snapshot<S, T> from) throws Exception {
        if (step instanceof Step.Apply apply && !WorkloadApplier.isJob(apply.object())) {
            return prepareApply(attempt, apply, plan, from)
                    .map(BooleanSupplier::getAsBoolean)
                    .orElse(false);
        }
        secrets.checkVolumes(attempt, step, plan, from);
        return switch (step) {
            case Step.Create(var object) -> createOnce(attempt, object, from);
            case Step.Apply(var job) -> workloads.run(attempt, job, from);
            case Step.ApplyWorkload apply -> workloads.apply(attempt, apply, from);
            case Step.Generate(var secret) -> secrets.generate(attempt, secret, plan, from);
            case Step.Remember remember -> objects.remember(attempt, remember.key(), remember.value(), from);
            case Step.Patch(var target, var patch, var mergesItems) ->
                patcher.patch(attempt, target, patch, mergesItems, from);
            case Step.Delete delete -> delete(attempt, delete, plan, from);
            case Step.DryRun tried -> {
                tryCreation(attempt, tried, from);
                yield false;
            }
            case Step.Action call -> perform(attempt, call.action(), from);
            case Step.ApplyExternal _, Step.PruneExternal _ ->
                throw new IllegalStateException("the controller has no external system: add .manages(...)");
            case Step.Keep _,
                    Step.Prune _,
                    Step.Expanded _,
                    Step.Wait _,
                    Step.Report _,
                    Step.Compound _,
                    Step.Together _,
                    Step.Independent _ ->
                throw new IllegalArgumentException("no single step: " + step.name(objects.targets()));
        };
    }

    /**
     * Begins an apply.
     *
     * @return the rest, which writes no other object and tells whether it changed something; empty if nothing is left to do
     */
    public Optional<BooleanSupplier> prepareApply(
            ReconcileAttempt attempt, Step.Apply step, List<Step> plan, Snapshot<S, T> from) {
        secrets.checkVolumes(attempt, step, plan, from);
        DesiredObject desired = objects.desired(step.object(), from);
        ObjectRef target = desired.target();
        if (target.kind().equals(JOBS)) {
            new JobRecord(objects, attempt, desired, from).withholdTtl();
        }
        long wanted = Fingerprint.of(desired.json());
        if (verified.confirm(attempt, target, wanted)) {
            writer.unstable().unchanged(attempt.key(), target, NoOpWriteCache.Part.APPLIED);
            return Optional.empty();
        }
        return Optional.of(() -> {
            Optional<JsonObject> live = objects.live(attempt, target);
            DesiredObject safe = secrets.keys().protect(attempt, desired, live, plan, from);
            boolean changed = objects.apply(attempt, step.object(), safe, live, from);
            attempt.result(target)
                    .or(() -> live)
                    .ifPresent(now -> verified.record(attempt, target, wanted, now, from.meta()));
            return changed;
        });
    }

    /** A cleanup is planned again while it waits for its Jobs, so it must recognize the children that it has created. */
    private boolean createOnce(ReconcileAttempt attempt, KubernetesObject object, Snapshot<S, T> from) {
        DesiredObject desired = objects.desired(object, from);
        boolean done = objects.markCleanup(desired, from)
                && objects.live(attempt, desired.target())
                        .filter(live -> DesiredObject.isFromCleanup(live, from))
                        .isPresent();
        return !done && objects.create(attempt, object, desired, from);
    }

    public SecretGenerator<S, T> secrets() {
        return secrets;
    }

    /** See {@link io.operatorlib.Plan#dryRun}. */
    private void tryCreation(ReconcileAttempt attempt, Step.DryRun tried, Snapshot<S, T> from) {
        KubernetesObject object = tried.object();
        DesiredObject desired = objects.desired(object, from);
        try {
            writer.complete(attempt, object, desired.target(), desired.json(), Optional.empty());
            writer.tryCreation(desired.target(), desired.json(), tried.withinQuota());
        } catch (ApiException e) {
            throw ObjectWriter.served(desired.target(), e);
        }
    }

    private boolean delete(ReconcileAttempt attempt, Step.Delete step, List<Step> plan, Snapshot<S, T> from) {

        Optional<ObjectRef> known = objects.targets().target(step.target());
        if (known.isEmpty()) {
            return false;
        }
        ObjectRef target = known.get();
        String uid = step.target().uid();
        Optional<StoredObject> cached = objects.caches()
                .find(target.kind())
                .flatMap(cache ->
                        cache.get(target.key()).filter(StoredObject::deleting).flatMap(cache::withContent));
        if (cached.isPresent()
                && cached.get().uid().equals(uid)
                && goingAsSoon(cached.get().json(), step)) {
            return false;
        }
        var supplied = new SuppliedSecrets(objects, writer);
        if (supplied.include(attempt, target, uid, from)) {
            return supplied.spare(attempt, target, plan, from);
        }
        secrets.keys().retire(attempt, target, from);
        var options = DeleteOptions.DEFAULT
                .uid(uid)
                .resourceVersion(step.resourceVersion())
                .grace(step.grace())
                .propagation(step.propagation()); // by default the API server would orphan the pods of a Job
        try {
            writer.delete(attempt, target, options, uid);
        } catch (ApiException e) {
            if (e.kindNotServed() && writer.client().absent(target.kind())) {
                return false;
            }
            if (!e.conflict()) {
                throw e;
            }
            if (step.resourceVersion() != null) {
                throw new StaleObservationException(e.status());
            }
            // another object has the name: the one that was meant does not exist any more
            writer.gone(attempt, target, uid);
        }
        return true;
    }

    private static boolean goingAsSoon(JsonObject live, Step.Delete step) {
        if (!Json.deleting(live)) {
            return false;
        }
        long current = Json.number(0, live, "metadata", "deletionGracePeriodSeconds");
        return step.grace() == null || step.grace().toSeconds() >= current;
    }

    private boolean perform(ReconcileAttempt attempt, ExternalAction action, Snapshot<S, T> from) throws Exception {
        for (DeclaredHandler<S, T> registered : handlers) {
            if (registered.family().isInstance(action)) {
                attempt.allow(registered.deadline());
                try (var running = new RunningAction(attempt, writer, codec, from.meta())) {
                    registered.handler().handle(action, from.seen(), running);
                } catch (Error e) {
                    throw new ActionError(e);
                } finally {
                    attempt.allowAgain();
                }
                return true;
            }
        }

        throw new IllegalStateException(
                "no handler is registered for " + action.getClass().getSimpleName() + ": add .handles(...)");
    }
}
