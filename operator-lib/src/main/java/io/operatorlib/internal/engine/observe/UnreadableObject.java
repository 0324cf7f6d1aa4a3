package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.json.Json;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * A watched object for which the controller's predicate or mapper gives no answer, and the signs that it concerns a resource.
 * Failing all resources would let any unrelated object stop the operator; failing none would make the object absent.
 */
final class UnreadableObject {
    private final StoredObject stored;
    private final UndecodableException problem;
    private final boolean mapped;
    private final Set<String> texts = new HashSet<>();
    private final Set<String> labels = new HashSet<>();

    /** How well the object and a resource fit together. */
    enum Sign {
        NONE,
        /** The names are similar, or the labels match, which is also true of the resource's other objects. */
        WEAK,
        /** The side that tells the relation names the other one, or the resource's status reports the object already. */
        STRONG
    }

    /** @param mapped whether objects name their resources, rather than resources their objects */
    UnreadableObject(StoredObject stored, UndecodableException problem, boolean mapped) {
        this.stored = stored;
        this.problem = problem;
        this.mapped = mapped;
        JsonObject json = stored.remains();
        collect(json, texts);
        Json.object(json, "metadata", "labels")
                .entrySet()
                .forEach(label -> labels.add(label.getKey() + "=" + label.getValue()));
    }

    StoredObject stored() {
        return stored;
    }

    UndecodableException problem() {
        return problem;
    }

    Sign concerns(StoredObject resource) {
        boolean reported = resource.text().contains(stored.key().toString()) && isReportedIn(resource.json());
        return reported ? Sign.STRONG : refersTo(resource);
    }

    /** As {@link #concerns}, by names and labels alone. */
    Sign refersTo(StoredObject resource) {
        ResourceKey object = stored.key();
        ResourceKey key = resource.key();
        boolean named = texts.contains(key.toString());
        boolean beside = isBeside(key) || named || texts.contains(key.namespace());
        if (!beside && !resource.text().contains(object.namespace())) {
            return Sign.NONE; // the usual case, which needs no parsing
        }
        JsonObject json = resource.json();
        var its = new HashSet<String>();
        collect(Json.object(json, "spec"), its);
        collect(Json.object(json, "metadata", "annotations"), its);
        beside |= its.contains(object.namespace());
        boolean names = its.contains(object.toString()) || (beside && its.contains(object.name()));
        named |= beside && texts.contains(key.name());
        if (mapped ? named : names) {
            return Sign.STRONG;
        }
        boolean similar = ("-" + object.name() + "-")
                .replace('.', '-')
                .contains("-" + key.name().replace('.', '-') + "-");
        return named || names || (beside && (similar || !Collections.disjoint(labels, its))) ? Sign.WEAK : Sign.NONE;
    }

    /** Tells whether no namespace separates the object from a resource. */
    boolean isBeside(ResourceKey resource) {
        String namespace = stored.key().namespace();
        return namespace.isEmpty() || resource.namespace().isEmpty() || namespace.equals(resource.namespace());
    }

    /**
     * A former process could still ask the predicate or the mapper. This can only keep a failure, never cause a write. The reason tells
     * the cause; a condition has no field but the message to name the object.
     */
    private boolean isReportedIn(JsonObject resource) {
        long generation = Json.number(0, resource, "metadata", "generation");
        return Json.objects(resource, "status", "conditions").stream()
                .anyMatch(condition -> Json.text(condition, "type").equals("Reconciled")
                        && Json.number(0, condition, "observedGeneration") == generation
                        && Json.text(condition, "reason").equals(problem.reason())
                        && Json.text(condition, "message").contains(problem.subject()));
    }

    /** Collects all texts, each also with its key, as a label would be. */
    private static void collect(JsonElement json, Set<String> found) {
        if (json instanceof JsonObject object) {
            for (var member : object.entrySet()) {
                if (member.getValue().isJsonPrimitive()) {
                    found.add(member.getKey() + "=" + member.getValue());
                }
                collect(member.getValue(), found);
            }
        } else if (json instanceof JsonArray array) {
            array.forEach(item -> collect(item, found));
        } else if (json instanceof JsonPrimitive text && text.isString()) {
            found.add(text.getAsString());
        }
    }
}
