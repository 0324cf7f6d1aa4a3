package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.ModelKind;
import io.operatorlib.Selection;
import io.operatorlib.Step;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.compat.DeprecatedTypes.RegisteredHandler;
import io.operatorlib.internal.engine.attempt.KindNotServedException;
import io.operatorlib.internal.engine.attempt.NotOwnedException;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.observe.Caches;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Carries out one step of a plan, unless it would change nothing.
 *
 * <p><b>Guarantees.</b> An object with an owner reference to the resource is created only while the resource exists and
 * is not being deleted; otherwise the step is skipped. An existing object that does not belong to the resource is not
 * taken over. An object of a kind that the API server does not serve does not exist, so that its deletion succeeds.
 * Deletes and patches name the UID of the observed object, so they cannot reach a successor of its name.
 */
public final class StepRunner<S, T> {
    private final Controller<S, T> controller;
    private final List<RegisteredHandler<S, T>> handlers;
    private final Codec codec;
    private final Caches caches;
    private final Writer writer;
    private final Map<Class<?>, KindRef> declared = new HashMap<>();

    public StepRunner(Controller<S, T> controller, Codec codec, Caches caches, Writer writer) {
        this.controller = controller;
        this.handlers = DeprecatedTypes.handlersOf(controller);
        this.codec = codec;
        this.caches = caches;
        this.writer = writer;
        selections()
                .forEach(selection -> selection
                        .kind()
                        .filter(ModelKind.class::isInstance)
                        .ifPresent(kind -> declared.put(selection.type(), KindRef.of(kind))));
    }

    private Stream<Selection<?, ?>> selections() {
        return Stream.concat(
                controller.owned().stream(), controller.watched().stream().map(Controller.Watched::selection));
    }

    /** A short description of a step that is the same in each attempt, for log, status and metrics. */
    public String describe(Step step) {
        if (step instanceof Step.Create create) {
            return "Create " + named(create.object());
        }
        if (step instanceof Step.Apply apply) {
            return "Apply " + named(apply.object());
        }
        if (step instanceof Step.Patch patch) {
            return "Patch " + named(patch.target());
        }
        if (step instanceof Step.PatchItems patch) {
            return "Patch " + named(patch.target());
        }
        if (step instanceof Step.Delete delete) {
            return "Delete " + named(delete.target());
        }
        return "Perform " + DeprecatedTypes.actionOf((Step.Perform) step);
    }

    private String named(KubernetesObject object) {
        return kind(object).map(KindRef::kind).orElse(object.getClass().getSimpleName()) + " "
                + object.getMetadata().getName();
    }

    private String named(Step.Target target) {
        return kind(target).map(KindRef::kind).orElse("object") + " "
                + target.key().name();
    }

    private Optional<KindRef> kind(KubernetesObject object) {
        return Optional.ofNullable(declared.get(object.getClass())).or(() -> ObjectCodec.kindOf(object));
    }

    /**
     * The kind of an observed object. Where several kinds have the same class, the object is looked up in their caches;
     * empty if it is there no more.
     */
    private Optional<KindRef> kind(Step.Target target) {
        return Optional.ofNullable(declared.get(target.type()))
                .or(() -> BuiltInKinds.find(target.type()))
                .or(() -> selections()
                        .filter(selection -> selection.type() == (Class<?>) target.type())
                        .map(KindRef::of)
                        .filter(kind -> caches.holding(kind).stream()
                                .flatMap(cache -> cache.get(target.key()).stream())
                                .anyMatch(object -> object.uid().equals(target.uid())))
                        .findFirst());
    }

    /**
     * Carries out a step, and tells whether it changed something.
     *
     * @throws StaleObservationException if the cluster has changed since the observation
     * @throws Exception if it failed
     */
    boolean run(ReconcileAttempt attempt, Step step, Snapshot<S, T> from) throws Exception {
        if (step instanceof Step.Create create) {
            return create(attempt, desired(create.object(), from), from);
        }
        if (step instanceof Step.Apply apply) {
            return apply(attempt, desired(apply.object(), from), from);
        }
        if (step instanceof Step.Patch patch) {
            return patch(attempt, patch.target(), patch.patch(), false);
        }
        if (step instanceof Step.PatchItems patch) {
            return patch(attempt, patch.target(), patch.patch(), true);
        }
        if (step instanceof Step.Delete delete) {
            return delete(attempt, delete);
        }
        return perform(attempt, DeprecatedTypes.actionOf((Step.Perform) step), from);
    }

    private record Desired(ObjectRef target, JsonObject object) {}

    private Desired desired(KubernetesObject object, Snapshot<S, T> from) {
        KindRef kind = kind(object)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the kind of a " + object.getClass().getSimpleName()
                                + " is not known: set its apiVersion and kind, or declare the class with"
                                + " ModelKind.of(...)"));
        JsonObject json = ObjectCodec.encode(codec, object);
        json.addProperty("apiVersion", kind.apiVersion());
        json.addProperty("kind", kind.kind());
        JsonObject meta = Json.object(json, "metadata");
        if (!writer.client().located(kind).namespaced()) {
            meta.remove("namespace");
            if (ours(json, from) && !from.meta().namespace().isEmpty()) {
                throw new IllegalArgumentException(kind.kind() + " is cluster-scoped, and Kubernetes deletes"
                        + " cluster-scoped objects whose owner is in a namespace: leave out the owner reference, and"
                        + " delete the object with a finalizer");
            }
        } else if (Json.text(meta, "namespace").isEmpty()) {
            meta.addProperty("namespace", from.meta().namespace());
        }
        return new Desired(new ObjectRef(kind, Json.key(json)), json);
    }

    private boolean create(ReconcileAttempt attempt, Desired desired, Snapshot<S, T> from) {
        if (ours(desired.object(), from) && !alive(attempt, from)) {
            return false;
        }
        try {
            writer.create(attempt, desired.target(), desired.object());
        } catch (ApiException e) {
            if (e.alreadyExists() && createdUnseen(desired.target(), from)) {
                writer.unknown(attempt, desired.target());
                throw new StaleObservationException(e.status());
            }
            throw served(desired.target(), e);
        }
        return true;
    }

    private static RuntimeException served(ObjectRef target, ApiException e) {
        return e.kindNotServed() ? new KindNotServedException(target.kind()) : e;
    }

    /**
     * Tells whether the object was created by this operator before a restart, or by a request whose reply was
     * lost, and is not in the cache yet.
     */
    private boolean createdUnseen(ObjectRef target, Snapshot<S, T> from) {
        boolean seen = caches.holding(target.kind()).stream()
                .anyMatch(cache -> cache.get(target.key()).isPresent());
        return !seen
                && writer.client()
                        .find(target.kind(), target.key())
                        .filter(object -> ours(object, from))
                        .isPresent();
    }

    private boolean apply(ReconcileAttempt attempt, Desired desired, Snapshot<S, T> from) {
        ObjectRef target = desired.target();
        Optional<JsonObject> live;
        try {
            live = live(target);
        } catch (ApiException e) {
            throw served(target, e);
        }
        if (live.isEmpty()) {
            if (ours(desired.object(), from) && !alive(attempt, from)) {
                return false;
            }
        } else {
            JsonObject there = live.get();
            if (ServerSideApplyDiff.test(there, desired.object(), writer.applier())
                    || writer.noOpWrites().test(target, NoOpWriteCache.Part.APPLIED, desired.object(), there)) {
                return takeOver(attempt, target, there);
            }
            if (ours(desired.object(), from) && !ours(there, from) && !appliedByUs(there)) {
                throw new NotOwnedException(target + " exists already and does not belong to this resource");
            }
        }
        JsonObject result;
        try {
            result = writer.apply(attempt, target, desired.object());
        } catch (ApiException e) {
            throw served(target, e);
        }
        takeOver(attempt, target, result);
        return true;
    }

    private boolean takeOver(ReconcileAttempt attempt, ObjectRef target, JsonObject object) {
        try {
            return writer.takeOver(attempt, target, object);
        } catch (ApiException e) {
            if (e.conflict() || e.notFound()) {
                throw new StaleObservationException(e.status());
            }
            throw e;
        }
    }

    /** @param items whether lists of items with names are merged by their names */
    private boolean patch(ReconcileAttempt attempt, Step.Target of, Map<String, ?> change, boolean items) {
        ObjectRef target = target(of).orElseThrow(() -> new StaleObservationException(of.key() + " no longer exists"));
        JsonObject patch = codec.encodePatch(change);
        Optional<JsonObject> live = live(target);
        if (items) {
            JsonObject there = live.orElseThrow(() -> new StaleObservationException(target + " no longer exists"));
            patch = NamedItems.mergePatch(there, patch);
        }
        JsonObject guarded = guarded(patch, of);
        if (live.isPresent()) {
            JsonObject there = live.get();
            if (!Json.uid(there).equals(of.uid())) {
                throw new StaleObservationException(target + " has been replaced by another object");
            }
            if (Json.equal(Json.merged(there, patch), there)
                    || writer.noOpWrites().test(target, NoOpWriteCache.Part.PATCHED, guarded, there)) {
                return false;
            }
        }
        try {
            writer.mergePatch(attempt, target, guarded);
        } catch (ApiException e) {
            if (e.conflict() || e.notFound()) {
                throw new StaleObservationException(e.status());
            }
            throw served(target, e);
        }
        return true;
    }

    private static JsonObject guarded(JsonObject patch, Step.Target of) {
        JsonObject meta = Json.with(Json.object(patch, "metadata"), "uid", new JsonPrimitive(of.uid()));
        return Json.with(patch, "metadata", meta);
    }

    private boolean delete(ReconcileAttempt attempt, Step.Delete step) {
        Optional<ObjectRef> known = target(step.target());
        if (known.isEmpty()) {
            return false;
        }
        ObjectRef target = known.get();
        String uid = step.target().uid();
        Optional<StoredObject> cached = caches.find(target.kind()).flatMap(cache -> cache.get(target.key()));
        if (cached.isPresent()
                && cached.get().uid().equals(uid)
                && goingAsSoon(cached.get().json(), step)) {
            return false;
        }
        var options = DeleteOptions.DEFAULT
                .uid(uid)
                .resourceVersion(step.resourceVersion())
                .grace(step.grace());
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
        if (Json.text(live, "metadata", "deletionTimestamp").isEmpty()) {
            return false;
        }
        long current = Json.number(0, live, "metadata", "deletionGracePeriodSeconds");
        return step.grace() == null || step.grace().toSeconds() >= current;
    }

    private boolean perform(ReconcileAttempt attempt, ExternalAction action, Snapshot<S, T> from) throws Exception {
        for (RegisteredHandler<S, T> registered : handlers) {
            if (registered.accepts(action)) {
                attempt.allow(registered.deadline());
                try (var running = new RunningAction(attempt, writer, codec)) {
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

    private Optional<ObjectRef> target(Step.Target target) {
        return kind(target).map(kind -> new ObjectRef(kind, target.key()));
    }

    /** The current object: from the cache where all objects of its kind are cached whole, else from the API server. */
    private Optional<JsonObject> live(ObjectRef target) {
        return caches.find(target.kind())
                .filter(cache -> cache.covers(target.key()))
                .map(cache -> cache.get(target.key()).map(StoredObject::json))
                .orElseGet(() -> writer.client().find(target.kind(), target.key()));
    }

    private static boolean ours(JsonObject object, Snapshot<?, ?> from) {
        return Json.objects(object, "metadata", "ownerReferences").stream()
                .anyMatch(owner -> Json.text(owner, "uid").equals(from.meta().uid()));
    }

    // another client has removed the owner reference: the apply restores it
    private boolean appliedByUs(JsonObject live) {
        return Json.objects(live, "metadata", "managedFields").stream()
                .anyMatch(entry -> writer.managers().ours(Json.text(entry, "manager"))
                        && Json.text(entry, "operation").equals("Apply"));
    }

    /**
     * Tells whether the resource exists and is not being deleted. If all of its children had been created before, a
     * missing child may have been garbage-collected together with the resource; then the API server is asked, not the
     * cache.
     *
     * @throws StaleObservationException if the cache is out of date
     */
    private boolean alive(ReconcileAttempt attempt, Snapshot<S, T> from) {
        var owner = new ObjectRef(KindRef.of(controller.kind()), from.key());
        boolean shown = caches.of(owner.kind())
                .get(from.key())
                .filter(object -> object.uid().equals(from.meta().uid()) && !object.deleting())
                .isPresent();
        if (shown && reconciledBefore(from) && !lives(owner, from)) {
            writer.gone(attempt, owner, from.meta().uid());
            throw new StaleObservationException(owner + " no longer exists or is being deleted");
        }
        return shown;
    }

    private static boolean reconciledBefore(Snapshot<?, ?> from) {
        return StatusDocument.observedGeneration(from.object()) == from.meta().generation();
    }

    private boolean lives(ObjectRef owner, Snapshot<S, T> from) {
        return writer.find(owner, from.meta().uid())
                .filter(object ->
                        Json.text(object, "metadata", "deletionTimestamp").isEmpty())
                .isPresent();
    }
}
