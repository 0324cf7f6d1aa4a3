package io.operatorlib.internal.kube;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Thrown if the API server refused a request, which then had no effect. Distinguish errors by {@link #code()} and
 * {@link #reason()}, which come from the Kubernetes Status. The message is for people. Where only
 * its text tells a cause, no class but this one reads it.
 */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    // the error page of a proxy can be long, and its beginning is enough
    private static final int LONGEST_FOREIGN_TEXT = 200;

    /** Kubernetes has no reason of its own for an immutable field, only these words in the messages of its validation. */
    private static final Pattern IMMUTABLE = Pattern.compile(
            "is immutable|updates to statefulset spec|updates may not change|may not change once set|cannot change roleRef");

    private final int code;
    private final String reason;
    private final String status;
    private final transient List<Cause> causes;
    private final transient Optional<Duration> retryAfter;
    private final boolean aboutAnObject;
    private final boolean aboutANamespace;
    private final String continuation;

    /**
     * One of several causes.
     *
     * @param field the path of the field, if there is one
     */
    public record Cause(String reason, String field, String message) {}

    private ApiException(String request, int code, JsonObject status, Optional<Duration> retryAfter, String text) {
        super(request + ": " + code + " " + Json.text(status, "reason") + ": " + text);
        this.code = code;
        this.reason = Json.text(status, "reason");
        this.status = text;
        this.causes = Json.objects(status, "details", "causes").stream()
                .map(cause -> new Cause(Json.text(cause, "reason"), Json.text(cause, "field"), withoutValue(cause)))
                .toList();
        this.retryAfter = retryAfter;
        this.aboutAnObject = !Json.text(status, "details", "name").isEmpty();
        this.aboutANamespace = Json.text(status, "details", "kind").equals("namespaces");
        this.continuation = Json.text(status, "metadata", "continue");
    }

    /** Reads the error in a reply, and closes the reply. */
    public static ApiException of(ApiRequest request, ApiResponse response) {
        return of(request, response.status(), response.headers(), response.text());
    }

    /** The error of a request that was answered with this status and body. */
    public static ApiException of(ApiRequest request, int code, Map<String, String> headers, String body) {
        String what = request.method() + " " + request.path();
        JsonObject status = status(body);
        String text = Json.text(status, "message");
        for (JsonObject cause : Json.objects(status, "details", "causes")) {
            text = text.replace(Json.text(cause, "message"), withoutValue(cause));
        }
        if (text.isEmpty()) {
            text = body.substring(0, Math.min(body.length(), LONGEST_FOREIGN_TEXT))
                    .trim();
        }
        return new ApiException(what, code, status, retryAfter(status, headers), text);
    }

    private static String withoutValue(JsonObject cause) {
        return RejectedValues.removed(Json.text(cause, "field"), Json.text(cause, "message"));
    }

    private static JsonObject status(String body) {
        try {
            return Json.parse(body);
        } catch (CodecException _) {
            return new JsonObject(); // the reply comes from a proxy or an aggregator, not from Kubernetes
        }
    }

    private static Optional<Duration> retryAfter(JsonObject status, Map<String, String> headers) {
        long seconds = Json.number(0, status, "details", "retryAfterSeconds");
        String header = headers.getOrDefault("retry-after", "");
        if (seconds <= 0 && header.matches("[0-9]{1,9}")) {
            seconds = Long.parseLong(header);
        }
        return seconds > 0 ? Optional.of(Duration.ofSeconds(seconds)) : Optional.empty();
    }

    /** The HTTP status code. */
    public int code() {
        return code;
    }

    /** One word in CamelCase, for example {@code Conflict}; empty if the reply was no Status. */
    public String reason() {
        return reason;
    }

    /** The message of the server, without the request and without {@linkplain RejectedValues rejected values}. */
    public String status() {
        return status;
    }

    public List<Cause> causes() {
        return causes;
    }

    /** Tells whether one of the causes has this reason, for example {@code NamespaceTerminating}. */
    public boolean causedBy(String causeReason) {
        return causes.stream().anyMatch(cause -> cause.reason().equals(causeReason));
    }

    /** How long the server asks clients to wait before the next attempt. */
    public Optional<Duration> retryAfter() {
        return retryAfter;
    }

    /** Tells whether a namespace does not exist, for example that of an object which is to be created. */
    public boolean namespaceMissing() {
        return notFound() && aboutANamespace;
    }

    /** Tells whether an object does not exist. False if its kind or its server is missing. */
    public boolean notFound() {
        return code == 404 && reason.equals("NotFound") && aboutAnObject;
    }

    /** Tells whether nothing is served at the path: the kind is missing, or the server does not know it yet. */
    public boolean kindNotServed() {
        return code == 404 && !aboutAnObject;
    }

    /**
     * Tells whether the object of an apply does not fit its schema, for example because two variables have the same name. The
     * server answers that like a failure of its own, so only the text tells.
     */
    public boolean unmergeable() {
        return code == 500 && status.startsWith("failed to create typed patch object");
    }

    /** Tells whether a ResourceQuota has no room for the object. Only the text tells that from a quota's other refusals. */
    public boolean quotaExceeded() {
        return code == 403
                && (status.startsWith("exceeded quota: ") || status.contains(" is forbidden: exceeded quota: "));
    }

    /** Tells whether the request would have changed an immutable field. */
    public boolean immutable() {
        return reason.equals("Invalid") && namesImmutableField(status);
    }

    /** Like {@link #immutable()}, for the {@linkplain #status() message} of a refusal with the reason {@code Invalid}. */
    public static boolean namesImmutableField(String status) {
        return IMMUTABLE.matcher(status).find();
    }

    /** Tells whether an object with this name already exists. */
    public boolean alreadyExists() {
        return code == 409 && reason.equals("AlreadyExists");
    }

    /** Tells whether the object has changed since it was read, or has another UID. */
    public boolean conflict() {
        return code == 409 && reason.equals("Conflict");
    }

    /** Tells whether the server no longer knows the requested resource version or continue token. */
    public boolean expired() {
        return code == 410;
    }

    /**
     * The token with which a list can continue after its own token has expired. The rest of the list then shows a later
     * state. Empty if there is none.
     */
    public String continuation() {
        return continuation;
    }
}
