package io.operatorlib.internal.engine.objects;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.attempt.KindNotServedException;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.records.Memory;
import io.operatorlib.internal.engine.status.StatusDocument;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads, creates and applies the objects of one controller's plans.
 *
 * <p><b>Guarantees.</b> An object with an owner reference to the resource is created or adopted only while the resource exists and
 * is not being deleted, unless its cleanup creates the object. An existing object that does not belong to the resource is not
 * taken over: see {@link Owners}.
 */
public final class ObjectWriter {
    private static final KindRef JOBS = BuiltInKinds.of(V1Job.class);

    private final Declarations<?, ?> controller;
    private final Codec codec;
    private final Caches caches;
    private final Writer writer;
    private final Applier applier;
    private final StepTargets targets;
    private final Memory memory;
    private final PlanWarnings warnings;

    public ObjectWriter(Declarations<?, ?> controller, Codec codec, Caches caches, Writer writer, Memory memory) {

        this.controller = controller;
        this.codec = codec;
        this.caches = caches;
        this.writer = writer;
        this.memory = memory;
        KindRef primary = KindRef.of(controller.kind());
        this.applier = new Applier(
                writer, new Owners(primary, writer.managers(), writer.applier(), key -> mayExist(primary, key)));
        this.warnings = new PlanWarnings(primary);
        this.targets = new StepTargets(controller, caches);
    }

    public Writer writer() {
        return writer;
    }

    /** Tells whether an apply would change nothing. */
    public boolean isApplied(DesiredObject desired, JsonObject live, Meta resource) {
        return applier.isApplied(desired, live, resource);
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

    public DesiredObject desired(KubernetesObject object, Snapshot<?, ?> from) {
        KindRef kind = targets.kind(object)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the kind of a " + object.getClass().getSimpleName()
                                + " is not known: set its apiVersion and kind, or declare the class with"
                                + " ModelKind.of(...)"));
        var desired = DesiredObject.of(writer.client().located(kind), ObjectCodec.encode(codec, object), from.meta());
        if (kind.equals(JOBS) && !WorkloadApplier.isJob(object) && markCleanup(desired, from)) {

            Json.object(desired.json(), "spec").remove("ttlSecondsAfterFinished"); // or its success could go unseen
        }
        return desired;
    }

    public boolean create(
            ReconcileAttempt attempt, KubernetesObject object, DesiredObject desired, Snapshot<?, ?> from) {
        checkCreation(attempt, desired, from);
        try {
            writer.complete(attempt, object, desired.target(), desired.json(), Optional.empty());
            writer.create(attempt, desired.target(), desired.json());
        } catch (ApiException e) {
            throw e.alreadyExists() ? explainTakenName(attempt, desired, from, e) : served(desired.target(), e);
        }
        return true;
    }

    public static RuntimeException served(ObjectRef target, ApiException e) {
        return e.kindNotServed() ? new KindNotServedException(target.kind()) : e;
    }

    /**
     * Finds out why a name is taken. This operator may have created the object itself, before a restart or by a request whose
     * reply was lost, and the cache does not show it yet.
     */
    private RuntimeException explainTakenName(
            ReconcileAttempt attempt, DesiredObject desired, Snapshot<?, ?> from, ApiException e) {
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

    public boolean apply(
            ReconcileAttempt attempt,
            KubernetesObject object,
            DesiredObject desired,
            Optional<JsonObject> live,
            Snapshot<?, ?> from) {
        try {
            writer.complete(attempt, object, desired.target(), desired.json(), live);
            if (live.isPresent()) {
                LeftChildren.check(desired.target(), live.get(), from);
                if (staysOrphan(desired.target(), live.get(), from)) {
                    Json.object(desired.json(), "metadata").remove("ownerReferences");
                }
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

    /** Annotates a child that a cleanup makes, and any Job of a cleanup. Tells whether the object is one of those. */
    public boolean markCleanup(DesiredObject desired, Snapshot<?, ?> from) {
        boolean marks = (ours(desired.json(), from) || desired.target().kind().equals(JOBS))
                && from.meta().deleting();
        if (marks) {
            desired.markCleanup(from.meta());
        }
        return marks;
    }

    /**
     * Tells whether a cleanup applies a former child without its owner reference. The child was orphaned or restored, and an adoption
     * would delete it with the resource. A Job is excluded, because one of an earlier resource could pass for the last backup.
     */
    public boolean staysOrphan(ObjectRef target, JsonObject live, Snapshot<?, ?> from) {
        return from.meta().deleting()
                && !target.kind().equals(JOBS)
                && Owners.references(live).isEmpty()
                && ChildRecord.of(live).stream()
                        .anyMatch(record -> record.isOf(KindRef.of(controller.kind()))
                                && record.resource().equals(from.key()));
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
    public boolean remember(ReconcileAttempt attempt, String key, @Nullable String value, Snapshot<?, ?> from) {
        return memory.remember(attempt, key, value, from);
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

    /** Tells whether a resource of one of the operator's kinds may exist. One that this process does not watch may be another shard's. */
    public boolean mayExist(KindRef kind, ResourceKey key) {
        try {
            return caches.of(kind).get(key).isPresent()
                    || writer.client().find(kind, key).isPresent();
        } catch (ApiException e) {
            if (e.code() != 403) {
                throw e;
            }
            return true;
        }
    }

    private void checkCreation(ReconcileAttempt attempt, DesiredObject desired, Snapshot<?, ?> from) {
        if (!ours(desired.json(), from)) {
            return;
        }
        if (!from.meta().deleting()) {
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
                    "the resource is being deleted, so it cannot adopt the existing object: delete that, and the cleanup creates it again");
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
