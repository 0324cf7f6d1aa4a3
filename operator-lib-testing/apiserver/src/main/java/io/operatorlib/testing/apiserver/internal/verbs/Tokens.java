package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Issues and verifies tokens of service accounts. A token has the form of a JWT, so that clients can read its subject
 * and expiry. It is valid if this server issued it, and its service account, and the pod to which it may be bound,
 * still exist.
 */
public final class Tokens {
    /** The audience of tokens for the API server itself, and their issuer. */
    private static final String AUDIENCE = "https://kubernetes.default.svc.cluster.local";

    private static final Duration USUAL = Duration.ofHours(1);
    /** The minimum of Kubernetes. */
    private static final Duration SHORTEST = Duration.ofMinutes(10);

    private final Scheduler scheduler;
    private final Store store;
    private final Reads reads;
    private final Map<String, Issued> issued = new ConcurrentHashMap<>();

    Tokens(Scheduler scheduler, Store store, Reads reads) {
        this.scheduler = scheduler;
        this.store = store;
        this.reads = reads;
    }

    /**
     * The record of an issued token.
     *
     * @param uid the UID of the service account
     * @param pod the pod to which the token is bound; empty for none
     * @param podUid the UID of that pod
     */
    private record Issued(
            String namespace,
            String name,
            String uid,
            Instant until,
            List<String> audiences,
            String pod,
            String podUid) {}

    /** Serves {@code serviceaccounts/token}. */
    Reply create(Call call, ServedKind kind) {
        JsonObject account = reads.find(kind, call.namespace(), call.name()).json();
        JsonObject request = BodyParser.any(call);
        JsonObject spec = Json.object(request, "spec");
        Long seconds = JsonValues.integer(spec, "expirationSeconds");
        Duration length = seconds == null ? USUAL : Duration.ofSeconds(seconds);
        if (length.compareTo(SHORTEST) < 0) {
            throw ApiError.invalid(
                    "authentication.k8s.io",
                    "TokenRequest",
                    "",
                    List.of(Cause.invalid(
                            "spec.expirationSeconds",
                            spec.get("expirationSeconds"),
                            "may not specify a duration less than 10 minutes")));
        }
        Instant until = scheduler.now().plus(length);
        List<String> asked = JsonValues.strings(spec, "audiences");
        List<String> audiences = asked.isEmpty() ? List.of(AUDIENCE) : asked;
        JsonObject pod = pod(call.namespace(), Json.object(spec, "boundObjectRef"));
        String token = token(account, until, audiences);
        issued.values().removeIf(old -> old.until().isBefore(scheduler.now()));
        issued.put(
                token,
                new Issued(
                        call.namespace(),
                        call.name(),
                        Meta.uid(account),
                        until,
                        audiences,
                        Meta.name(pod),
                        Meta.uid(pod)));
        spec = JsonValues.with(spec, "audiences", JsonValues.arrayOf(audiences));
        spec = JsonValues.with(spec, "expirationSeconds", length.toSeconds());
        var status = new JsonObject();
        status.addProperty("token", token);
        status.addProperty("expirationTimestamp", Identities.text(until));
        JsonObject reply = JsonValues.with(request, "apiVersion", "authentication.k8s.io/v1");
        reply = JsonValues.with(reply, "kind", "TokenRequest");
        return Reply.of(201, JsonValues.with(JsonValues.with(reply, "spec", spec), "status", status), false);
    }

    /** Finds the pod to which a token is to be bound; an empty object for none. */
    private JsonObject pod(String namespace, JsonObject reference) {
        if (reference.isEmpty()) {
            return reference;
        }
        String kind = Json.text(reference, "kind");
        if (!kind.equals("Pod")) {
            throw ApiError.notImplemented("a token bound to an object of kind " + kind);
        }
        Stored pod = store.get("pods", namespace + "/" + Json.text(reference, "name"));
        String uid = Json.text(reference, "uid");
        if (pod == null || (!uid.isEmpty() && !uid.equals(Meta.uid(pod.json())))) {
            throw ApiError.badRequest(
                    "cannot bind token to pod " + Json.text(reference, "name") + ": no pod has this UID");
        }
        return pod.json();
    }

    private String token(JsonObject account, Instant until, List<String> audiences) {
        var claims = new JsonObject();
        claims.add("aud", JsonValues.arrayOf(audiences));
        claims.addProperty(
                "sub",
                Caller.serviceAccount(Meta.namespace(account), Meta.name(account))
                        .name());
        claims.addProperty("iss", AUDIENCE);
        claims.addProperty("iat", scheduler.now().getEpochSecond());
        claims.addProperty("exp", until.getEpochSecond());
        claims.addProperty("jti", Long.toHexString(scheduler.random().nextLong()));
        byte[] signature = new byte[32];
        scheduler.random().nextBytes(signature);
        return encoded("{\"alg\":\"none\",\"typ\":\"JWT\"}".getBytes(StandardCharsets.UTF_8)) + "."
                + encoded(claims.toString().getBytes(StandardCharsets.UTF_8)) + "." + encoded(signature);
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** The service account of a valid token; empty if the token is unknown, expired or revoked. */
    public Optional<Caller> caller(String token) {
        Issued found = issued.get(token);
        return found != null && isValid(found)
                ? Optional.of(Caller.serviceAccount(found.namespace(), found.name()))
                : Optional.empty();
    }

    private boolean isValid(Issued token) {
        return token.audiences().contains(AUDIENCE)
                && scheduler.now().isBefore(token.until())
                && exists("serviceaccounts", token.namespace(), token.name(), token.uid())
                && (token.pod().isEmpty() || exists("pods", token.namespace(), token.pod(), token.podUid()));
    }

    private boolean exists(String resource, String namespace, String name, String uid) {
        Stored object = store.get(resource, namespace + "/" + name);
        return object != null && Meta.uid(object.json()).equals(uid);
    }
}
