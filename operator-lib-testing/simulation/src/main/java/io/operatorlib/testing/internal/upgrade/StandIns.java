package io.operatorlib.testing.internal.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.fields.FieldTakeover;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.apiserver.Caller;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An admission webhook that replaces the values of Secrets before they are stored. A stand-in follows from the names of its
 * Secret and key alone. The operator reads only stand-ins, so its checksums reveal nothing, whatever function it uses, and the
 * next release can compute them again.
 *
 * <p><b>Limits.</b> A value that the operator computes cannot be replaced, because the operator would put it back.
 */
final class StandIns {
    private static final String URL = "https://in-process.invalid/stand-ins";
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    private static final String PREFIX = "standin";

    /** Letters and digits of this length serve as a password, as Base64, and as a key of 256 bits. */
    private static final int LENGTH = 32;

    /** Shorter values occur in any text by chance. */
    private static final int SHORTEST_SEARCHED = 6;

    /** @param place such as {@code default/login/password} */
    private record Original(String place, String base64) {}

    private final SimCluster cluster;
    private final Predicate<String> replaces;
    private final Map<Original, String> replaced = new LinkedHashMap<>();
    private final Set<String> computed = new TreeSet<>();
    private boolean active = true;

    /** @param replaces selects values by their place */
    StandIns(SimCluster cluster, Predicate<String> replaces) {
        this.cluster = cluster;
        this.replaces = replaces;
    }

    void install() {
        cluster.server().webhook(URL, this::answer);
        new KubeClient(cluster.server().as(Caller.ADMIN))
                .create(AdmissionPhase.DEFAULT.kind(), "", Json.parse("""
                {"metadata": {"name": "stand-ins"}, "webhooks": [{"name": "stand-ins.operatorlib.io",
                 "clientConfig": {"url": "%s"}, "sideEffects": "None", "admissionReviewVersions": ["v1"], "rules": [
                  {"operations": ["CREATE", "UPDATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["secrets"]}]}]}
                """.formatted(URL)), "test");
    }

    /** Lets all further values pass. */
    void stop() {
        active = false;
    }

    /** The encoded values of all Secrets by their places. */
    static Map<String, String> values(List<JsonObject> objects) {
        var values = new TreeMap<String, String>();
        objects.stream()
                .filter(object -> UpgradeComparison.kind(object).equals("Secret"))
                .forEach(secret -> Json.object(secret, "data")
                        .keySet()
                        .forEach(key -> values.put(Json.key(secret) + "/" + key, Json.text(secret, "data", key))));
        return values;
    }

    static List<String> generatedKeys(JsonObject secret) {
        String keys = Json.text(secret, "metadata", "annotations", FieldTakeover.GENERATED_KEYS);
        return keys.isEmpty() ? List.of() : List.of(keys.split(",", -1));
    }

    static boolean isStandIn(String base64) {
        return decode(base64).matches("(\\{\")?" + PREFIX + "[0-9a-f]{" + (LENGTH - PREFIX.length()) + "}(\":\\{}})?");
    }

    private String answer(String text) {
        JsonObject review = Json.parse(text);
        JsonElement request = review.remove("request");
        JsonObject secret = Json.object(request, "object");
        boolean byOperator = Json.text(request, "userInfo", "username").equals(SimInternals.operatorName(cluster));
        List<String> generated = generatedKeys(secret);
        var patch = new JsonArray();
        for (String key : Json.object(secret, "data").keySet()) {
            var original = new Original(Json.key(secret) + "/" + key, Json.text(secret, "data", key));
            if (!active
                    || original.base64().isEmpty()
                    || isStandIn(original.base64())
                    || !replaces.test(original.place())) {
                continue;
            }
            if (byOperator && !generated.contains(key)) {
                computed.add(original.place());
            } else {
                String value = replaced.computeIfAbsent(
                        original, _ -> derive(original.place(), Json.text(request, "oldObject", "data", key)));
                patch.add(Json.with(operation("replace", "/data/" + key), "value", new JsonPrimitive(value)));
            }
        }
        if (Json.object(secret, "metadata", "annotations").has(LAST_APPLIED)) {
            patch.add(operation("remove", "/metadata/annotations/" + LAST_APPLIED.replace("/", "~1")));
        }
        JsonObject response = Json.parse("{\"allowed\": true, \"patchType\": \"JSONPatch\"}");
        response.addProperty("uid", Json.text(request, "uid"));
        response.addProperty("patch", encode(patch.toString()));
        return Json.with(review, "response", response).toString();
    }

    private static JsonObject operation(String name, String path) {
        var operation = new JsonObject();
        operation.addProperty("op", name);
        operation.addProperty("path", path);
        return operation;
    }

    /** @param former the previous stand-in, so that a rotation stays a change */
    private static String derive(String place, String former) {
        String value = (PREFIX + UUID.nameUUIDFromBytes((place + former).getBytes(UTF_8)))
                .replace("-", "")
                .substring(0, LENGTH);
        // the API server requires JSON in the credentials for a registry
        return encode(place.contains("/.docker") ? "{\"" + value + "\":{}}" : value);
    }

    /** Why these objects must not be written to a file; empty if they may. */
    List<String> findLeaks(List<JsonObject> objects) {
        var leaks = new LinkedHashSet<String>();
        computed.forEach(place -> leaks.add("the operator computes the value \"" + place + "\" itself"));
        values(objects).forEach((place, value) -> {
            if (replaces.test(place) && !value.isEmpty() && !isStandIn(value) && !computed.contains(place)) {
                leaks.add("the fixture creates the value \"" + place + "\": create its Secret with given or setup");
            }
        });
        for (Original original : replaced.keySet()) {
            String quoted = new JsonPrimitive(decode(original.base64()).strip()).toString();
            String value = quoted.substring(1, quoted.length() - 1);
            objects.stream()
                    .filter(_ -> value.length() >= SHORTEST_SEARCHED)
                    .filter(object -> Stream.of(value, original.base64()).anyMatch(object.toString()::contains))
                    .findFirst()
                    .ifPresent(object -> leaks.add(
                            "the value \"" + original.place() + "\" is also in " + UpgradeComparison.title(object)));
        }
        return List.copyOf(leaks);
    }

    /** What a failed setup may have to do with stand-ins. */
    String advice() {
        return replaced.isEmpty()
                ? ""
                : "\nadvice: "
                        + replaced.keySet().stream()
                                .map(Original::place)
                                .distinct()
                                .toList()
                        + " have stand-ins. If the operator needs a real value, such as a port, pass its name to Upgrades.record";
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), UTF_8);
    }
}
