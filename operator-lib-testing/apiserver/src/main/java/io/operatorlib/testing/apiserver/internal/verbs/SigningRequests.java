package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import java.util.List;

/** What the server itself writes into CertificateSigningRequests. */
final class SigningRequests {
    private SigningRequests() {}

    /** Names the user who creates a request, whatever the request says. Objects of other kinds stay as they are. */
    static JsonObject from(Caller caller, ServedKind kind, JsonObject sent) {
        if (kind.custom() || !kind.kind().equals("CertificateSigningRequest")) {
            return sent;
        }
        JsonObject spec = JsonValues.shallow(Json.object(sent, "spec"));
        List.of("uid", "extra").forEach(spec::remove);
        spec.addProperty("username", caller.name());
        spec.add("groups", JsonValues.arrayOf(caller.groups()));
        return JsonValues.with(JsonValues.with(sent, "spec", spec), "status", (JsonElement) null);
    }

    /** The request after an update of its subresource {@code approval}, which changes the conditions only. */
    static JsonObject approved(JsonObject next, JsonObject before, String now) {
        var conditions = new JsonArray();
        for (JsonElement each : JsonValues.array(Json.object(next, "status"), "conditions")) {
            JsonObject condition = JsonValues.shallow(each.getAsJsonObject());
            for (String time : List.of("lastUpdateTime", "lastTransitionTime")) {
                if (Json.text(condition, time).isEmpty()) {
                    condition.addProperty(time, now);
                }
            }
            conditions.add(condition);
        }
        JsonObject status = JsonValues.with(Json.object(before, "status"), "conditions", conditions);
        return JsonValues.with(JsonValues.with(next, "spec", before.get("spec")), "status", status);
    }
}
