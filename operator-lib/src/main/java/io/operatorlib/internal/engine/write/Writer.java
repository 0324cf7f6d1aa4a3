package io.operatorlib.internal.engine.write;

import com.google.common.collect.Iterables;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Meta;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.fields.DroppedNulls;
import io.operatorlib.internal.fields.OmittedEmpties;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Sends the writes of a reconcile attempt to the API server, and remembers each one in {@link PendingWrites} until the
 * caches show it: with the version that the reply contained, or as unknown where no reply came.
 */
public final class Writer {
    private final KubeClient client;
    private final Scheduler scheduler;
    private final PendingWrites pendingWrites;
    private final RepeatedWrites repeatedWrites;
    private final NoOpWriteCache noOpWrites = new NoOpWriteCache(); // of this controller, as others apply other fields
    private final OmittedEmpties empties = new OmittedEmpties(Codec.SHARED);
    private final FieldManagers managers;
    private final String applier;

    private final String manager;

    /** @param applier the field manager under which the controller applies objects */
    public Writer(
            KubeClient client,
            Scheduler scheduler,
            PendingWrites pendingWrites,
            RepeatedWrites repeatedWrites,
            FieldManagers managers,
            String applier) {
        this.client = client;
        this.scheduler = scheduler;
        this.pendingWrites = pendingWrites;
        this.repeatedWrites = repeatedWrites;
        this.managers = managers;
        this.applier = applier;

        this.manager = managers.operator();
    }

    public KubeClient client() {
        return client;
    }

    public NoOpWriteCache noOpWrites() {
        return noOpWrites;
    }

    /** The field manager under which the controller applies objects. */
    public String applier() {
        return applier;
    }

    /** The field managers of the programs that the controller replaces. */
    public Set<String> replaced() {
        return managers.adoption(applier).managers();
    }

    public FieldManagers managers() {
        return managers;
    }

    /**
     * Puts back the empty values that a create or an apply has to send: see {@link OmittedEmpties}.
     *
     * @param live the stored object; empty if there is none
     */
    public void complete(
            ReconcileAttempt attempt,
            KubernetesObject object,
            ObjectRef target,
            JsonObject json,
            Optional<JsonObject> live) {
        empties.restore(object, target.kind(), json, live, sent -> createAsDryRun(attempt, target, sent));
    }

    private JsonObject createAsDryRun(ReconcileAttempt attempt, ObjectRef target, JsonObject object) {
        attempt.checkMayWrite();
        return client.dryRun().create(target.kind(), target.key().namespace(), object, manager);
    }

    public JsonObject create(ReconcileAttempt attempt, ObjectRef target, JsonObject object) {
        DroppedNulls.check(target.kind(), object, sent -> createAsDryRun(attempt, target, sent));
        return send(
                attempt, target, () -> client.create(target.kind(), target.key().namespace(), object, manager));
    }

    /**
     * Sends a creation as a dry run, and accepts the refusals that a predecessor causes. The API server checks the quota, and
     * then the name, only after validation and all other admission.
     */
    public void tryCreation(ObjectRef target, JsonObject object, boolean withinQuota) {
        try {
            client.dryRun().create(target.kind(), target.key().namespace(), object, manager);
        } catch (ApiException e) {
            if (!e.alreadyExists() && (withinQuota || !e.quotaExceeded())) {
                throw e;
            }
        }
    }

    /** Applies an object, and returns the result. */
    public JsonObject apply(ReconcileAttempt attempt, ObjectRef target, JsonObject object) {
        return send(attempt, target, () -> client.apply(target.kind(), target.key(), object, applier, true));
    }

    public UnstableObjects unstable() {
        return repeatedWrites.unstable();
    }

    /** Changes an existing object, unless it has been {@linkplain UnstableObjects written too often}. */
    public void paced(
            ReconcileAttempt attempt,
            ObjectRef target,
            NoOpWriteCache.Part part,
            JsonObject content,
            JsonObject live,
            Runnable write) {
        if (attempt.hasWritten(target)) {
            write.run(); // several steps of one plan are no series
            return;
        }
        unstable().check(attempt.key(), target, part, content, live, scheduler.nanoTime());
        write.run();
        unstable().written(attempt.key(), target, part, content, attempt.began());
    }

    /**
     * Takes the fields from the former field managers of an object, where that is possible already. Otherwise the attempt
     * is repeated later.
     *
     * @return whether that changed the object
     */
    public boolean takeOver(ReconcileAttempt attempt, ObjectRef target, JsonObject object, Meta resource) {
        boolean changed = false;
        for (String former :
                Iterables.concat(managers.former(object), managers.displaced(applier, resource, target, object))) {
            Duration wait = managers.keeps(object, former, scheduler.nanoTime());
            if (wait.isZero()) {
                var meta = new JsonObject();
                meta.addProperty("uid", Json.uid(object)); // so that nothing is created
                var nothing = new JsonObject();
                nothing.add("metadata", meta);
                send(attempt, target, () -> client.apply(target.kind(), target.key(), nothing, former, true));
                changed = true;
            } else {
                attempt.repeatAfter(wait);
            }
        }
        return changed;
    }

    /**
     * Replaces the managed fields of an object in the version that was read, and returns the result.
     *
     * @param entries made from an object that the API server has sent: a cached one lacks some
     * @throws StaleObservationException if the object has changed meanwhile
     */
    public JsonObject managedFields(ReconcileAttempt attempt, ObjectRef target, JsonObject read, JsonArray entries) {
        JsonObject meta = Json.with(new JsonObject(), "managedFields", entries);
        meta.addProperty("resourceVersion", Json.resourceVersion(read));
        try {
            return mergePatch(attempt, target, Json.with(new JsonObject(), "metadata", meta));
        } catch (ApiException e) {
            if (!e.conflict() && !e.notFound()) {
                throw e;
            }
            unknown(attempt, target);
            throw new StaleObservationException(e.status());
        }
    }

    public JsonObject mergePatch(ReconcileAttempt attempt, ObjectRef target, JsonObject patch) {
        JsonObject result = send(attempt, target, () -> client.mergePatch(target.kind(), target.key(), patch, manager));
        noOpWrites.remember(target, NoOpWriteCache.Part.PATCHED, patch, result);
        return result;
    }

    /** Patches an object under another field manager than the operator's. */
    public JsonObject mergePatch(ReconcileAttempt attempt, ObjectRef target, JsonObject patch, String otherManager) {
        return send(attempt, target, () -> client.mergePatch(target.kind(), target.key(), patch, otherManager));
    }

    /**
     * Replaces the whole status of an object in the given version, and returns the result.
     *
     * @param changed the fields that differ from the current status
     */
    public JsonObject status(
            ReconcileAttempt attempt, ObjectRef target, JsonObject object, JsonObject status, List<String> changed) {
        repeatedWrites.statusChanges(attempt.key(), changed);
        var operations = new JsonArray();
        operations.add(operation("test", "/metadata/uid", new JsonPrimitive(Json.uid(object))));
        operations.add(operation("add", "/status", status));
        // the server takes it as a precondition, and answers 409
        operations.add(
                operation("replace", "/metadata/resourceVersion", new JsonPrimitive(Json.resourceVersion(object))));
        return send(
                attempt,
                target,
                () -> client.jsonPatch(target.kind(), target.key(), "status", operations, statusManager()));
    }

    /** The field manager under which the controller writes the status. */
    public String statusManager() {
        return managers.ofStatus(applier);
    }

    private static JsonObject operation(String name, String path, JsonElement value) {
        var operation = new JsonObject();
        operation.addProperty("op", name);
        operation.addProperty("path", path);
        operation.add("value", value);
        return operation;
    }

    /** Deletes the object. If it does not exist any more, the delete has succeeded. */
    public void delete(ReconcileAttempt attempt, ObjectRef target, DeleteOptions options, String uid) {
        unknownUnlessReplied(attempt, target, () -> client.delete(target.kind(), target.key(), options));
        attempt.wrote(target, Optional.empty());
        pendingWrites.deleted(attempt.key(), target, uid, scheduler.nanoTime());
        repeatedWrites.written(attempt.key(), target, uid);
    }

    /**
     * Reads the object with this UID from the API server; empty if it does not exist, even if another one has its name.
     */
    public Optional<JsonObject> find(ObjectRef target, String uid) {
        return client.find(target.kind(), target.key()).filter(live -> uid.equals(Json.uid(live)));
    }

    /** Records that an object was found not to exist any more. */
    public void gone(ReconcileAttempt attempt, ObjectRef target, String uid) {
        pendingWrites.deleted(attempt.key(), target, uid, scheduler.nanoTime());
    }

    /** Records that a write has ended the deletion of an object, so that a cache which still shows it is stale. */
    public void absent(ReconcileAttempt attempt, ObjectRef target, String uid) {
        pendingWrites.absent(attempt.key(), target, uid, scheduler.nanoTime());
    }

    /** Records that the state of an object is unknown and has to be read from the API server. */
    public void unknown(ReconcileAttempt attempt, ObjectRef target) {
        pendingWrites.unknown(attempt.key(), target);
    }

    private JsonObject send(ReconcileAttempt attempt, ObjectRef target, Supplier<JsonObject> request) {
        JsonObject result = unknownUnlessReplied(attempt, target, request);
        attempt.wrote(target, Optional.of(result));
        pendingWrites.written(attempt.key(), target, result, scheduler.nanoTime());
        repeatedWrites.written(attempt.key(), target, Json.resourceVersion(result));
        return result;
    }

    private <R> R unknownUnlessReplied(ReconcileAttempt attempt, ObjectRef target, Supplier<R> request) {
        attempt.checkMayWrite();
        try {
            return request.get();
        } catch (KubeApi.NoReplyException e) {
            pendingWrites.unknown(attempt.key(), target);
            throw e;
        } catch (LeadershipLostException e) {
            throw new StaleObservationException(String.valueOf(e.getMessage()));
        } catch (ApiException e) {
            // a server or proxy that failed half-way may have carried out the write
            if (e.code() >= 500) {
                pendingWrites.unknown(attempt.key(), target);
            }
            throw e;
        }
    }
}
