package io.operatorlib.internal.engine.status;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Condition;
import io.operatorlib.Outcome;
import io.operatorlib.internal.fields.StatusOwners;
import io.operatorlib.internal.json.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the next status of a resource whose API has its own format: see {@link io.operatorlib.ControllerOptions#plainStatus}.
 * The conditions are a field like any other, so their order, their fields and repeated types stay as planned.
 *
 * <p><b>Guarantees.</b> Fields of other managers stay. A condition that has not changed keeps the time of its last transition, so
 * a model class that reads the clock causes no write. A plan that has not been carried out does not report {@code Ready=True}.
 */
final class PlainStatus {
    private static final String CONDITIONS = "conditions";
    private static final String TRANSITION = "lastTransitionTime";
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\S+");

    private final JsonObject stored;
    private final JsonObject next;
    private final String now;

    /** @param planned null if the plan has no status */
    PlainStatus(JsonObject stored, StatusOwners owners, @Nullable JsonObject planned, Instant now) {
        this.stored = stored;
        this.next = (planned == null ? stored : owners.members(stored, planned)).deepCopy();
        this.now = now.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Reports a condition of {@link io.operatorlib.Plan#condition}, in place of the first one of its type. */
    void report(Condition condition) {
        var json = new JsonObject();
        json.addProperty("type", condition.type());
        json.addProperty("status", condition.status().text());
        json.addProperty(TRANSITION, StatusDocument.findTransition(stored, json).orElse(now));
        json.addProperty("reason", condition.reason());
        json.addProperty("message", StatusDocument.shortenMessage(condition.message()));
        put(json);
    }

    /** Leaves the stored condition of a type as it is. */
    void keep(String type) {
        StatusDocument.condition(stored, type).map(JsonObject::deepCopy).ifPresent(this::put);
    }

    private void put(JsonObject json) {
        JsonArray list = next.get(CONDITIONS) instanceof JsonArray given ? given : new JsonArray();
        StatusDocument.condition(next, Json.text(json, "type"))
                .ifPresentOrElse(former -> list.set(list.asList().indexOf(former), json), () -> list.add(json));
        next.add(CONDITIONS, list);
    }

    /** Turns {@code Ready=True} into {@code Unknown}, and adds no field to it. An outage of the API server changes no stored status. */
    void doubtReady(Outcome.Failed failed) {
        if (failed.cause() == Outcome.Cause.UNAVAILABLE && Json.equal(json(), stored)) {
            return;
        }
        StatusDocument.condition(next, Condition.READY)
                .filter(StatusDocument::holds)
                .ifPresent(ready -> {
                    replace(ready, "status", Condition.Status.UNKNOWN.text());
                    replace(ready, "reason", "NotReconciled");
                    replace(ready, "message", StatusDocument.message(failed));
                    replace(
                            ready,
                            TRANSITION,
                            StatusDocument.findTransition(stored, ready).orElse(now));
                    // the reconciler never finds its own condition stored, so each plan may renew a lastUpdateTime
                    StatusDocument.condition(stored, Condition.READY)
                            .filter(former -> Json.equal(withoutTimes(former), withoutTimes(ready)))
                            .ifPresent(former -> ready.asMap().putAll(former.asMap()));
                });
    }

    private static JsonObject withoutTimes(JsonObject condition) {
        JsonObject rest = condition.deepCopy();
        rest.entrySet()
                .removeIf(field -> field.getValue() instanceof JsonPrimitive value
                        && TIME.matcher(value.getAsString()).matches());
        return rest;
    }

    private static void replace(JsonObject condition, String field, String value) {
        if (condition.has(field)) {
            condition.addProperty(field, value);
        }
    }

    /** The next status. */
    JsonObject json() {
        var unmatched = new ArrayList<>(Json.objects(stored, CONDITIONS));
        for (JsonObject condition : Json.objects(next, CONDITIONS)) {
            unmatched.stream()
                    .filter(former -> former.has(TRANSITION) && condition.has(TRANSITION) && isSame(former, condition))
                    .findFirst()
                    .ifPresent(former -> {
                        condition.add(TRANSITION, former.get(TRANSITION));
                        unmatched.remove(former);
                    });
        }
        return next;
    }

    private static boolean isSame(JsonElement former, JsonElement condition) {
        return List.of("type", "status", "reason", "message").stream()
                .allMatch(field -> Json.equal(Json.at(former, field), Json.at(condition, field)));
    }
}
