package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.selector.LabelSelector;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import java.util.List;

/** The pod subresources that the API server implements itself: eviction and binding. */
final class PodSubresources {
    private static final String BUDGETS = "poddisruptionbudgets.policy";

    private final Store store;
    private final Reads reads;
    private final Writes writes;
    private final Deletion deletion;
    private final Identities identities;

    PodSubresources(Store store, Reads reads, Writes writes, Deletion deletion, Identities identities) {
        this.store = store;
        this.reads = reads;
        this.writes = writes;
        this.deletion = deletion;
        this.identities = identities;
    }

    /** Deletes a pod, unless a PodDisruptionBudget forbids it. */
    Reply evict(Call call, ServedKind pods) {
        JsonObject eviction = BodyParser.any(call);
        String name = Meta.name(eviction);
        if (!name.isEmpty() && !name.equals(call.name())) {
            throw ApiError.badRequest("name in URL does not match name in Eviction object");
        }
        JsonObject pod = reads.find(pods, call.namespace(), call.name()).json();
        boolean over = List.of("Succeeded", "Failed", "Pending").contains(Json.text(pod, "status", "phase"));
        if (!over && !Meta.terminating(pod)) {
            spend(call.namespace(), pod);
        }
        JsonObject options = Json.object(eviction, "deleteOptions");
        Reply deleted = deletion.delete(
                new Call(
                        "delete",
                        "",
                        "v1",
                        "pods",
                        "",
                        call.namespace(),
                        call.name(),
                        call.request().withBody(BodyParser.JSON, options.toString())),
                pods);
        var status = new JsonObject();
        status.addProperty("kind", "Status");
        status.addProperty("apiVersion", "v1");
        status.add("metadata", new JsonObject());
        status.addProperty("status", "Success");
        status.addProperty("code", 201);
        return Reply.of(201, status, deleted.changed());
    }

    private void spend(String namespace, JsonObject pod) {
        List<Stored> budgets = store.list(BUDGETS, namespace + "/").objects().values().stream()
                .filter(budget -> LabelSelector.of(Json.object(budget.json(), "spec", "selector"))
                        .matches(pod))
                .toList();
        if (budgets.size() > 1) {
            throw ApiError.internal(
                    "This pod has more than one PodDisruptionBudget, which the eviction subresource does"
                            + " not support.");
        }
        for (Stored budget : budgets) {
            spend(budget, Meta.name(pod));
        }
    }

    private void spend(Stored budget, String pod) {
        JsonObject status = Json.object(budget.json(), "status");
        Long observed = JsonValues.integer(status, "observedGeneration");
        Long allowed = JsonValues.integer(status, "disruptionsAllowed");
        String name = Meta.name(budget.json());
        if (observed == null || observed < Meta.generation(budget.json())) {
            throw refused("The disruption budget " + name + " is still being processed by the server.");
        }
        if (allowed == null || allowed <= 0) {
            throw refused("The disruption budget " + name + " needs " + JsonValues.integer(status, "desiredHealthy")
                    + " healthy pods and has " + JsonValues.integer(status, "currentHealthy") + " currently");
        }
        JsonObject left = JsonValues.with(status, "disruptionsAllowed", allowed - 1);
        JsonObject disrupted = JsonValues.with(Json.object(status, "disruptedPods"), pod, identities.now());
        JsonObject next = JsonValues.with(budget.json(), "status", JsonValues.with(left, "disruptedPods", disrupted));
        String key = Meta.namespace(next) + "/" + name;
        if (store.put(BUDGETS, key, budget, Meta.with(next, "resourceVersion", (JsonElement) null)) == null) {
            throw refused("The disruption budget " + name + " is still being processed by the server.");
        }
    }

    private static ApiError refused(String why) {
        var cause = new JsonObject();
        cause.addProperty("reason", "DisruptionBudget");
        cause.addProperty("message", why);
        var causes = new JsonArray();
        causes.add(cause);
        var details = new JsonObject();
        details.add("causes", causes);
        return ApiError.tooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", details);
    }

    /** Assigns a pod to a node. */
    Reply bind(Call call, ServedKind pods) {
        JsonObject binding = BodyParser.any(call);
        String node = Json.text(binding, "target", "name");
        if (node.isEmpty()) {
            throw ApiError.invalid("", "Binding", call.name(), List.of(Cause.required("target.name", "")));
        }
        Options options = Options.of(call, "CreateOptions");
        Managers.Writer writer = Managers.Writer.update(options, "binding");
        Reply bound = writes.change(call, pods, options, writer, pod -> {
            JsonObject spec = Json.object(pod, "spec");
            String present = Json.text(spec, "nodeName");
            if (!present.isEmpty()) {
                throw ApiError.conflictOf(
                        "pods/binding",
                        call.name(),
                        "pod " + call.name() + " is already assigned to node \"" + present + "\"");
            }
            return scheduled(JsonValues.with(pod, "spec", JsonValues.with(spec, "nodeName", node)));
        });
        var status = new JsonObject();
        status.addProperty("kind", "Status");
        status.addProperty("apiVersion", "v1");
        status.add("metadata", new JsonObject());
        status.addProperty("status", "Success");
        status.addProperty("code", 201);
        return Reply.of(201, status, bound.changed());
    }

    private JsonObject scheduled(JsonObject pod) {
        var conditions = new JsonArray();
        for (JsonElement condition : JsonValues.array(Json.object(pod, "status"), "conditions")) {
            if (!Json.text(condition.getAsJsonObject(), "type").equals("PodScheduled")) {
                conditions.add(condition);
            }
        }
        var condition = new JsonObject();
        condition.addProperty("type", "PodScheduled");
        condition.add("status", new JsonPrimitive("True"));
        condition.add("lastProbeTime", JsonNull.INSTANCE);
        condition.addProperty("lastTransitionTime", identities.now());
        conditions.add(condition);
        return JsonValues.with(pod, "status", JsonValues.with(Json.object(pod, "status"), "conditions", conditions));
    }
}
