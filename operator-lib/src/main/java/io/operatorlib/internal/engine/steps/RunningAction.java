package io.operatorlib.internal.engine.steps;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ActionClient;
import io.operatorlib.ActionContext;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.KubeApiException;
import io.operatorlib.Meta;
import io.operatorlib.ObjectKind;
import io.operatorlib.PodClient;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.OwnAnnotations;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.kube.PodRequests;
import io.operatorlib.spi.ApiRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The context and the Kubernetes client of one external action. Writes take the same way as the steps of a plan. */
final class RunningAction implements ActionContext, ActionClient, AutoCloseable {
    /** A wait for a command ends this long before the action is interrupted, so that the action can report the command. */
    private static final Duration MARGIN = Duration.ofMillis(500);

    private final ReconcileAttempt attempt;
    private final Writer writer;
    private final Codec codec;
    private final Meta resource;
    private volatile boolean ended;

    RunningAction(ReconcileAttempt attempt, Writer writer, Codec codec, Meta resource) {
        this.resource = resource;
        this.attempt = attempt;
        this.writer = writer;
        this.codec = codec;
    }

    @Override
    public Duration remainingTime() {
        return attempt.permit();
    }

    @Override
    public ActionClient client() {
        return this;
    }

    @Override
    public PodClient pods() {
        return writer.client().podsForAction(this::permit);
    }

    /** The Lease does not limit the wait for a command, because Kubernetes cannot cancel one. */
    private ApiRequest permit(ApiRequest request) {
        checkRunning();
        Duration untilDeadline = attempt.untilDeadline();
        Duration certain = timeout(request.deadline());
        if (!PodRequests.isCommand(request)) {
            return request.within(certain);
        }
        boolean hasMargin = untilDeadline.compareTo(MARGIN) > 0;
        return PodRequests.limitWait(
                request, hasMargin ? untilDeadline.minus(MARGIN) : untilDeadline, PodRequests.Limit.ACTION);
    }

    @Override
    public <O extends KubernetesObject> Optional<O> get(Class<O> type, ResourceKey key) {
        return find(Selection.of(type), key);
    }

    @Override
    public <O extends KubernetesObject> Optional<O> get(ObjectKind<O> kind, ResourceKey key) {
        return find(Selection.of(kind), key);
    }

    private JsonObject see(KindRef kind, JsonObject object) {
        attempt.secrets().add(kind, Json.key(object), object);
        return object;
    }

    private <O extends KubernetesObject> Optional<O> find(Selection<O, O> all, ResourceKey key) {
        return send(() -> writer.client().findIfServed(KindRef.of(all), key))
                .map(json -> see(KindRef.of(all), json))
                .map(json -> ObjectCodec.decode(codec, all, json));
    }

    @Override
    public <O extends KubernetesObject, V> List<V> list(Selection<O, V> selection, String namespace) {
        return send(() -> {
            var found = new ArrayList<V>();
            Consumer<JsonObject> add = json -> found.add(selection
                    .projection()
                    .apply(ObjectCodec.decode(codec, selection, see(KindRef.of(selection), json))));
            writer.client().list(WatchSelector.of(selection).query(namespace), add);
            return List.copyOf(found);
        });
    }

    @Override
    public <O extends KubernetesObject> O create(O object) {
        JsonObject json = ObjectCodec.encode(codec, object);
        ObjectRef target = target(object, json);
        OwnAnnotations.removeCopies(json, resource);
        Owners.checkScope(target, json, resource);
        attempt.secrets().add(target.kind(), target.key(), json);
        return ObjectCodec.decodeLike(codec, object, send(() -> {
            writer.complete(attempt, object, target, json, Optional.empty());
            return writer.create(attempt, target, json);
        }));
    }

    @Override
    public <O extends KubernetesObject> O patch(O object, Map<String, ?> mergePatch) {
        JsonObject json = stored(object);
        JsonObject patch = codec.encodePatch(mergePatch);
        OwnAnnotations.removeCopies(patch, resource);
        JsonObject metadata = Json.object(patch, "metadata");
        metadata.addProperty("resourceVersion", Json.resourceVersion(json));
        metadata.addProperty("uid", Json.uid(json));
        patch.add("metadata", metadata);
        ObjectRef target = target(object, json);
        attempt.secrets().add(target.kind(), target.key(), patch);
        return ObjectCodec.decodeLike(
                codec, object, see(target.kind(), send(() -> writer.mergePatch(attempt, target, patch))));
    }

    @Override
    public void delete(KubernetesObject object) {
        JsonObject json = stored(object);
        // without a policy, the API server would orphan the pods of a Job
        var options = DeleteOptions.DEFAULT.uid(Json.uid(json)).propagation(DeletionPropagation.BACKGROUND);
        checkRunning();
        try {
            writer.delete(attempt, target(object, json), options, Json.uid(json));
        } catch (ApiException e) {
            if (!e.conflict()) { // a conflict means that another object has the name now
                throw refused(e);
            }
        }
    }

    private JsonObject stored(KubernetesObject object) {
        JsonObject json = ObjectCodec.encode(codec, object);
        if (Json.uid(json).isEmpty() || Json.resourceVersion(json).isEmpty()) {
            throw new IllegalArgumentException(
                    Json.key(json) + " has no UID and resource version: read it with get or list first");
        }
        return json;
    }

    private ObjectRef target(KubernetesObject object, JsonObject json) {
        KindRef kind = ObjectCodec.kindOf(object)
                .map(writer.client()::located)
                .orElseThrow(() -> new IllegalArgumentException(
                        "set apiVersion and kind in the " + object.getClass().getSimpleName()));
        ResourceKey key = Json.key(json);
        if (key.name().isEmpty() || kind.namespaced() == key.namespace().isEmpty()) {
            throw new IllegalArgumentException("a " + kind.kind() + " needs a name and "
                    + (kind.namespaced() ? "a" : "no") + " namespace, not \"" + key + "\"");
        }
        return new ObjectRef(kind, key);
    }

    private <R> R send(Supplier<R> request) {
        checkRunning();
        try {
            return request.get();
        } catch (ApiException e) {
            throw refused(e);
        }
    }

    private void checkRunning() {
        if (ended) {
            throw new IllegalStateException("the action has ended: use its client only inside the handler");
        }
    }

    private static KubeApiException refused(ApiException cause) {
        var refused = new KubeApiException(cause.code(), cause.reason(), cause.status());
        refused.initCause(cause);
        return refused;
    }

    @Override
    public void close() {
        ended = true;
    }
}
