package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.ExternalAction;
import io.operatorlib.ResourceKey;
import io.operatorlib.Step;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.compat.DeprecatedTypes.RegisteredHandler;
import io.operatorlib.internal.engine.attempt.DryRunCreation;
import io.operatorlib.internal.engine.attempt.KindNotServedException;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.kube.RememberedValues;
import io.operatorlib.spi.Scheduler;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one step of a plan, unless it would change nothing.
 *
 * <p><b>Guarantees.</b> An object with an owner reference to the resource is created or adopted only while the resource exists and
 * is not being deleted, unless its cleanup creates the object. An existing object that does not belong to the resource is not
 * taken over: see {@link Owners}. An object of a kind that the API server does not serve does not exist, so that its deletion succeeds.
 * Deletes and patches name the UID of the observed object, so they cannot reach a successor of its name.
 */
public final class StepRunner<S, T> {
    private final Controller<S, T> controller;
    private final List<RegisteredHandler<S, T>> handlers;
    private final Codec codec;
    private final Caches caches;
    private final Writer writer;
    private final Applier applier;
    private final Patcher patcher;
    private final VerifiedApplies verified;
    private final StepTargets targets;
    private final Memory memory;
    private final PlanWarnings warnings;
    private final SecretGenerator<S, T> secrets;
    private final WorkloadApplier<S, T> workloads;

    public StepRunner(
            Controller<S, T> controller,
            Codec codec,
            Caches caches,
            Writer writer,
            VerifiedApplies verified,
            Scheduler scheduler) {
        this.controller = controller;
        this.handlers = DeprecatedTypes.handlersOf(controller);
        this.codec = codec;
        this.caches = caches;
        this.writer = writer;
        this.verified = verified;
        KindRef primary = KindRef.of(controller.kind());
        // a resource that this process does not watch may be another shard's
        Predicate<ResourceKey> exists =
                key -> caches.of(primary).get(key).isPresent() || mayExist(writer.client(), primary, key);
        this.applier = new Applier(writer, new Owners(primary, writer.managers(), writer.applier(), exists));
        this.warnings = new PlanWarnings(primary);
        this.targets = new StepTargets(controller, caches);
        this.patcher = new Patcher(this, writer, codec);
        this.memory = new Memory(controller.kind(), writer);
        this.secrets = new SecretGenerator<>(controller, this, caches, writer, scheduler::random);
        this.workloads = new WorkloadApplier<>(this, writer, scheduler);
    }

    public Caches caches() {
        return caches;
    }

    public PlanWarnings warnings() {
        return warnings;
    }

    public Memory memory() {
        return memory;
    }

    public StepTargets targets() {
        return targets;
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
        if (step instanceof Step.Create create) {
            return createOnce(attempt, create.object(), from);
        }
        if (step instanceof Step.Apply job) {
            return workloads.run(attempt, job.object(), from);
        }
        if (step instanceof Step.ApplyWorkload apply) {
            return workloads.apply(attempt, apply, from);
        }
        if (step instanceof Step.Generate generate) {
            return secrets.generate(attempt, generate.secret(), plan, from);
        }
        if (step instanceof Step.Remember remember) {
            return remember(attempt, remember.key(), remember.value(), from);
        }
        if (step instanceof Step.Patch patch) {
            return patcher.patch(attempt, patch.target(), patch.patch(), false, from);
        }
        if (step instanceof Step.PatchItems patch) {
            return patcher.patch(attempt, patch.target(), patch.patch(), true, from);
        }
        if (step instanceof Step.Delete delete) {
            return delete(attempt, delete, DeletionPropagation.BACKGROUND, plan, from);
        }
        if (step instanceof Step.DeleteWithPropagation delete) {
            return delete(attempt, new Step.Delete(delete.target(), null, null), delete.propagation(), plan, from);
        }
        ExternalAction action = DeprecatedTypes.actionOf((Step.Perform) step);
        if (action instanceof DryRunCreation tried) {
            tryCreation(attempt, tried, from);
            return false;
        }
        return perform(attempt, action, from);
    }

    /**
     * Begins an apply.
     *
     * @return the rest, which writes no other object and tells whether it changed something; empty if nothing is left to do
     */
    public Optional<BooleanSupplier> prepareApply(
            ReconcileAttempt attempt, Step.Apply step, List<Step> plan, Snapshot<S, T> from) {
        secrets.checkVolumes(attempt, step, plan, from);
        DesiredObject desired = desired(step.object(), from);
        ObjectRef target = desired.target();
        long wanted = Fingerprint.of(desired.json());
        if (verified.confirm(attempt, target, wanted)) {
            writer.unstable().unchanged(attempt.key(), target, NoOpWriteCache.Part.APPLIED);
            return Optional.empty();
        }
        return Optional.of(() -> {
            Optional<JsonObject> live = live(attempt, target);
            DesiredObject safe = secrets.keys().protect(attempt, desired, live, plan, from);
            boolean changed = apply(attempt, step.object(), safe, live, from);
            attempt.result(target)
                    .or(() -> live)
                    .ifPresent(now -> verified.record(attempt, target, wanted, now, from.meta()));
            return changed;
        });
    }

    /** Tells whether an apply would change nothing. */
    public boolean isApplied(
            ReconcileAttempt attempt, KubernetesObject object, boolean autoscaled, Snapshot<S, T> from) {
        DesiredObject desired = desired(object, from);
        Optional<JsonObject> live = live(attempt, desired.target()).filter(found -> !Json.deleting(found));
        return live.isPresent()
                && applier.isApplied(
                        autoscaled ? workloads.withPresentReplicas(desired, live, Optional.empty()) : desired,
                        live.get(),
                        from.meta());
    }

    /** A cleanup is planned again while it waits for its Jobs, so it must recognize the children that it has created. */
    private boolean createOnce(ReconcileAttempt attempt, KubernetesObject object, Snapshot<S, T> from) {
        DesiredObject desired = desired(object, from);
        boolean done = desired.markCleanup(from)
                && live(attempt, desired.target())
                        .filter(live -> DesiredObject.isFromCleanup(live, from))
                        .isPresent();
        return !done && create(attempt, object, desired, from);
    }

    public DesiredObject desired(KubernetesObject object, Snapshot<?, ?> from) {
        KindRef kind = targets.kind(object)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the kind of a " + object.getClass().getSimpleName()
                                + " is not known: set its apiVersion and kind, or declare the class with"
                                + " ModelKind.of(...)"));
        var desired = DesiredObject.of(writer.client().located(kind), ObjectCodec.encode(codec, object), from.meta());
        if (object instanceof V1Job && !WorkloadApplier.isJob(object) && desired.markCleanup(from)) {
            Json.object(desired.json(), "spec").remove("ttlSecondsAfterFinished"); // or its success could go unseen
        }
        return desired;
    }

    public SecretGenerator<S, T> secrets() {
        return secrets;
    }

    boolean create(ReconcileAttempt attempt, KubernetesObject object, DesiredObject desired, Snapshot<S, T> from) {
        checkCreation(attempt, desired, from);
        try {
            writer.complete(attempt, object, desired.target(), desired.json(), Optional.empty());
            writer.create(attempt, desired.target(), desired.json());
        } catch (ApiException e) {
            throw e.alreadyExists() ? explainTakenName(attempt, desired, from, e) : served(desired.target(), e);
        }
        return true;
    }

    /** See {@link io.operatorlib.Plan#dryRun}. */
    private void tryCreation(ReconcileAttempt attempt, DryRunCreation tried, Snapshot<S, T> from) {
        KubernetesObject object = tried.object();
        DesiredObject desired = desired(object, from);
        try {
            writer.complete(attempt, object, desired.target(), desired.json(), Optional.empty());
            writer.tryCreation(desired.target(), desired.json(), tried.withinQuota());
        } catch (ApiException e) {
            throw served(desired.target(), e);
        }
    }

    static RuntimeException served(ObjectRef target, ApiException e) {
        return e.kindNotServed() ? new KindNotServedException(target.kind()) : e;
    }

    /**
     * Finds out why a name is taken. This operator may have created the object itself, before a restart or by a request whose
     * reply was lost, and the cache does not show it yet.
     */
    private RuntimeException explainTakenName(
            ReconcileAttempt attempt, DesiredObject desired, Snapshot<S, T> from, ApiException e) {
        ObjectRef target = desired.target();
        Optional<StoredObject> cached = caches.holding(target.kind()).stream()
                .flatMap(cache -> cache.get(target.key()).stream())
                .findFirst();
        if (cached.filter(object -> object.owners().contains(from.meta().uid())).isPresent()) {
            return e;
        }
        Optional<JsonObject> live = writer.client().find(target.kind(), target.key());
        if (cached.isEmpty() && live.filter(object -> ours(object, from)).isPresent()) {
            writer.unknown(attempt, target);
            return new StaleObservationException(e.status());
        }
        return live.<RuntimeException>flatMap(object -> Owners.controlledByAnother(target, object, from.meta()))
                .or(() -> live.flatMap(object -> Owners.explainOwnerless(desired, object, e.status())))
                .orElse(e);
    }

    boolean apply(
            ReconcileAttempt attempt,
            KubernetesObject object,
            DesiredObject desired,
            Optional<JsonObject> live,
            Snapshot<S, T> from) {
        try {
            writer.complete(attempt, object, desired.target(), desired.json(), live);
            if (live.isPresent()) {
                // while the resource is deleted with --cascade=orphan, its children lose their references for good
                boolean adopts = ours(desired.json(), from) && !ours(live.get(), from);
                if (adopts) {
                    requireOwner(attempt, from, true);
                }
                boolean changed = applier.update(attempt, desired, live.get(), from.meta());
                if (adopts
                        && attempt.result(desired.target())
                                .filter(result -> ours(result, from))
                                .isPresent()) {
                    attempt.foundUnseen(desired.target());
                }
                return changed;
            }
            checkCreation(attempt, desired, from);
            applier.create(attempt, desired, from.meta());
            return true;
        } catch (ApiException e) {
            throw served(desired.target(), e);
        }
    }

    private ObjectRef resource(Snapshot<?, ?> from) {
        return new ObjectRef(KindRef.of(controller.kind()), from.key());
    }

    /** A value on the resource. Unlike the observation, it reflects the earlier steps of this plan. */
    public Optional<String> remembered(ReconcileAttempt attempt, String key, Snapshot<?, ?> from) {
        return memory.read(attempt, from).get(key);
    }

    /** The key under which the library remembers something about a child. */
    public String keyOf(String topic, ResourceKey child, Snapshot<?, ?> from) {
        return RememberedValues.of(from.object()).keyOf(topic, child, from.key());
    }

    /** Stores a value on the resource, or removes it if it is null. Tells whether that changed something. */
    boolean remember(ReconcileAttempt attempt, String key, @Nullable String value, Snapshot<S, T> from) {
        return memory.remember(attempt, key, value, from);
    }

    private boolean delete(
            ReconcileAttempt attempt,
            Step.Delete step,
            DeletionPropagation propagation,
            List<Step> plan,
            Snapshot<S, T> from) {
        Optional<ObjectRef> known = targets.target(step.target());
        if (known.isEmpty()) {
            return false;
        }
        ObjectRef target = known.get();
        String uid = step.target().uid();
        Optional<StoredObject> cached = caches.find(target.kind())
                .flatMap(cache ->
                        cache.get(target.key()).filter(StoredObject::deleting).flatMap(cache::withContent));
        if (cached.isPresent()
                && cached.get().uid().equals(uid)
                && goingAsSoon(cached.get().json(), step)) {
            return false;
        }
        var supplied = new SuppliedSecrets(this, writer);
        if (supplied.include(attempt, target, uid, from)) {
            return supplied.spare(attempt, target, plan, from);
        }
        secrets.retire(attempt, target, from);
        var options = DeleteOptions.DEFAULT
                .uid(uid)
                .resourceVersion(step.resourceVersion())
                .grace(step.grace())
                .propagation(propagation); // by default the API server would orphan the pods of a Job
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

    /** Deletes an object in the version that was read. */
    public void deleteUnchanged(
            ReconcileAttempt attempt, ObjectRef target, JsonObject live, DeletionPropagation propagation) {
        String uid = Json.uid(live);
        var options = DeleteOptions.DEFAULT
                .uid(uid)
                .resourceVersion(Json.resourceVersion(live))
                .propagation(propagation);
        try {
            writer.delete(attempt, target, options, uid);
        } catch (ApiException e) {
            if (!e.conflict()) {
                throw e;
            }
            writer.unknown(attempt, target);
            throw new StaleObservationException(e.status());
        }
    }

    private static boolean goingAsSoon(JsonObject live, Step.Delete step) {
        if (!Json.deleting(live)) {
            return false;
        }
        long current = Json.number(0, live, "metadata", "deletionGracePeriodSeconds");
        return step.grace() == null || step.grace().toSeconds() >= current;
    }

    private boolean perform(ReconcileAttempt attempt, ExternalAction action, Snapshot<S, T> from) throws Exception {
        for (RegisteredHandler<S, T> registered : handlers) {
            if (registered.accepts(action)) {
                attempt.allow(registered.deadline());
                try (var running = new RunningAction(attempt, writer, codec, from.meta())) {
                    registered.handler().handle(action, from.seen(), running);
                } finally {
                    attempt.allowAgain();
                }
                return true;
            }
        }
        throw new IllegalStateException("no handler is registered for "
                + DeprecatedTypes.classOf(action).getSimpleName() + ": add .handles(...)");
    }

    /**
     * The current object: as an earlier step of this plan has left it, or from the cache where all objects of its kind are
     * cached whole, else from the API server.
     */
    public Optional<JsonObject> live(ReconcileAttempt attempt, ObjectRef target) {
        if (attempt.hasWritten(target)) {
            return attempt.result(target).or(() -> read(target));
        }
        return caches.find(target.kind())
                .filter(cache -> cache.covers(target.key()))
                .map(cache ->
                        cache.get(target.key()).flatMap(cache::withContent).map(StoredObject::json))
                .orElseGet(() -> read(target));
    }

    private Optional<JsonObject> read(ObjectRef target) {
        try {
            return writer.client().find(target.kind(), target.key());
        } catch (ApiException e) {
            throw served(target, e);
        }
    }

    private static boolean ours(JsonObject object, Snapshot<?, ?> from) {
        return Owners.include(object, from.meta().uid());
    }

    private static boolean mayExist(KubeClient client, KindRef kind, ResourceKey key) {
        try {
            return client.find(kind, key).isPresent();
        } catch (ApiException e) {
            if (e.code() != 403) {
                throw e;
            }
            return true;
        }
    }

    private void checkCreation(ReconcileAttempt attempt, DesiredObject desired, Snapshot<S, T> from) {
        if (!ours(desired.json(), from)) {
            return;
        }
        if (!from.cleanup().getAsBoolean()) {
            requireOwner(attempt, from, reconciledBefore(from));
        } else if (!Collections.disjoint(from.meta().finalizers(), List.of("foregroundDeletion", "orphan"))) {
            throw new StepRefusedException(
                    StepRefusedException.WAITING,
                    "Kubernetes is still deleting or orphaning the children of the resource");
        } else if (writer.find(resource(from), from.meta().uid()).isEmpty()) {
            writer.gone(attempt, resource(from), from.meta().uid());
            throw new StaleObservationException(resource(from) + " no longer exists");
        }
    }

    /**
     * Checks that the resource exists and is not being deleted.
     *
     * @param doubtful whether the child may be the garbage collector's work; then the API server is asked, not only the cache
     * @throws StaleObservationException if the cache is out of date
     */
    public void requireOwner(ReconcileAttempt attempt, Snapshot<?, ?> from, boolean doubtful) {
        if (from.meta().deleting()) {
            throw new StepRefusedException(
                    StepRefusedException.DELETING,
                    "the resource is being deleted, so only its cleanup can create children");
        }
        ObjectRef owner = resource(from);
        boolean shown = caches.of(owner.kind())
                .get(from.key())
                .filter(object -> object.uid().equals(from.meta().uid()) && !object.deleting())
                .isPresent();
        if (!shown || (doubtful && !lives(owner, from))) {
            writer.gone(attempt, owner, from.meta().uid());
            throw new StaleObservationException(owner + " no longer exists or is being deleted");
        }
    }

    private static boolean reconciledBefore(Snapshot<?, ?> from) {
        return StatusDocument.observedGeneration(from.object()) == from.meta().generation();
    }

    private boolean lives(ObjectRef owner, Snapshot<?, ?> from) {
        return writer.find(owner, from.meta().uid())
                .filter(object -> !Json.deleting(object))
                .isPresent();
    }
}
