package io.operatorlib.internal.kube;

import com.google.common.base.Utf8;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.CommandResult;
import io.operatorlib.PodCommand;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.Optional;

/**
 * A command in a pod as one {@link ApiRequest}, and its result as one {@link ApiResponse}. In this form a command passes every wrapper of a
 * {@code KubeApi}, also those of users. Only the transport turns it into a stream.
 *
 * <p>The method is POST for a command of an action, and GET for one of a poll. Arguments and input are in the body, which is never logged.
 */
public final class PodRequests {
    /** Enough for a program's state. Many polls run at once, and each holds its output in memory. */
    static final int MOST_OUTPUT_BYTES = 4 << 20;

    private static final String MEDIA_TYPE = "application/vnd.operatorlib.exec+json";
    private static final KindRef PODS = new KindRef("", "v1", "Pod", "pods", true);

    /** What limits the wait for a command. The texts have no time, which would differ between attempts and change the status each time. */
    public enum Limit {
        COMMAND("it did not end within its timeout"),
        ACTION("it did not end within the deadline of its action");

        private final String text;

        Limit(String text) {
            this.text = text;
        }
    }

    private PodRequests() {}

    /** Throws {@link IllegalArgumentException} unless the names can identify a container. */
    public static void checkNames(ResourceKey pod, String container) {
        Names.requireObject("a pod's namespace", pod.namespace());
        Names.requireObject("a pod", pod.name());
        Names.requireObject("a container", container);
    }

    static ApiRequest log(ResourceKey pod, String container, int lines) {
        checkNames(pod, container);
        if (lines < 1) {
            throw new IllegalArgumentException("ask for at least one line of a log, not " + lines);
        }
        return ApiRequest.of(Method.GET, PODS.path(pod, "log"))
                .with("container", container)
                .with("tailLines", String.valueOf(lines));
    }

    static ApiRequest exec(Method method, PodCommand command) {
        var body = new JsonObject();
        body.add("arguments", Json.array(command.arguments()));
        body.addProperty("input", command.input());
        body.addProperty("limit", Limit.COMMAND.name());
        return ApiRequest.of(method, PODS.path(command.pod(), "exec"))
                .with("container", command.container())
                .with("command", command.arguments().get(0))
                .withBody(MEDIA_TYPE, body.toString())
                .within(command.timeout());
    }

    public static boolean isCommand(ApiRequest request) {
        return request.contentType().equals(MEDIA_TYPE);
    }

    /** The command of a request for which {@link #isCommand} is true. */
    public static PodCommand decodeCommand(ApiRequest request) {
        JsonObject body = Json.parse(request.body());
        String[] path = request.path().split("/", -1); // /api/v1/namespaces/NAMESPACE/pods/NAME/exec
        String[] arguments = Json.list(body, "arguments").stream()
                .map(JsonElement::getAsString)
                .toArray(String[]::new);
        return PodCommand.of(
                        new ResourceKey(path[4], path[6]), request.query().getOrDefault("container", ""), arguments)
                .input(Json.text(body, "input"))
                .waitAtMost(request.deadline());
    }

    /** The command with at most this wait. It remembers the shortest limit for {@link #describeTimeout}. */
    public static ApiRequest limitWait(ApiRequest command, Duration time, Limit limit) {
        if (command.deadline().compareTo(time) <= 0) {
            return command;
        }
        JsonObject body = Json.parse(command.body());
        body.addProperty("limit", limit.name());
        return command.withBody(MEDIA_TYPE, body.toString()).within(time);
    }

    /** Says which limit has ended the wait for a command whose deadline has passed. */
    public static String describeTimeout(ApiRequest command) {
        return Limit.valueOf(Json.text(Json.parse(command.body()), "limit")).text;
    }

    /** The reply for a simulated command, whose output no transport has limited. */
    public static ApiResponse encodeWithinLimit(CommandResult result) {
        long bytes = (long) Utf8.encodedLength(result.stdout()) + Utf8.encodedLength(result.stderr());
        return bytes > MOST_OUTPUT_BYTES ? encodeOverflow() : encode(result);
    }

    static ApiResponse encode(CommandResult result) {
        var body = new JsonObject();
        body.addProperty("exitCode", result.exitCode());
        body.addProperty("stdout", result.stdout());
        body.addProperty("stderr", result.stderr());
        return ApiResponse.of(200, body.toString());
    }

    static ApiResponse encodeOverflow() {
        return ApiResponse.of(200, "{\"overflow\": true}");
    }

    /** The result in a successful reply; empty if the output was too large. */
    static Optional<CommandResult> decodeResult(ApiResponse reply) {
        JsonObject body = Json.parse(reply.text());
        if (Json.flag(body, "overflow")) {
            return Optional.empty();
        }
        if (!body.has("exitCode")) {
            throw new KubeApi.NoReplyException("the reply has no exit code");
        }
        return Optional.of(new CommandResult(
                body.get("exitCode").getAsInt(), Json.text(body, "stdout"), Json.text(body, "stderr")));
    }
}
