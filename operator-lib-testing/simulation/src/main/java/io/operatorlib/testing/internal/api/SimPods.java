package io.operatorlib.testing.internal.api;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.CommandResult;
import io.operatorlib.PodCommand;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.PodRequests;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.Subresource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Answers commands and requests for logs in a simulation: it checks the container as Kubernetes does, and asks the test's model. */
public final class SimPods {
    /** How often a command that hangs looks for its pod. */
    private static final Duration LOOK = Duration.ofMillis(500);

    private static final CommandResult KILLED = new CommandResult(137, "", "");

    private final Scheduler scheduler;
    private final Function<String, Optional<JsonObject>> objects;

    /** @param objects returns the present object at a path */
    public SimPods(Scheduler scheduler, Function<String, Optional<JsonObject>> objects) {
        this.scheduler = scheduler;
        this.objects = objects;
    }

    public Subresource serveExec(BiFunction<V1Pod, PodCommand, Optional<CommandResult>> model) {
        return (_, request, pod) -> {
            if (!PodRequests.isCommand(request)) {
                return ErrorStatus.response(400, "BadRequest", "Upgrade request required");
            }
            PodCommand command = PodRequests.decodeCommand(request);
            return refuse(pod, command.container())
                    .orElseGet(() -> isRunning(pod, command.container())
                            ? PodRequests.encodeWithinLimit(
                                    model.apply(decode(pod), command).orElseGet(() -> hang(pod, command, request)))
                            : ErrorStatus.response(
                                    500, "InternalError", "container not found (\"" + command.container() + "\")"));
        };
    }

    public Subresource serveLog(BiFunction<V1Pod, String, String> model) {
        return (_, request, pod) -> {
            String container = request.query().getOrDefault("container", "");
            return refuse(pod, container).orElseGet(() -> {
                List<String> lines = List.of(model.apply(decode(pod), container).split("(?<=\n)", 0));
                int wanted = Integer.parseInt(request.query().getOrDefault("tailLines", String.valueOf(lines.size())));
                return ApiResponse.of(
                        200, String.join("", lines.subList(Math.max(0, lines.size() - wanted), lines.size())));
            });
        };
    }

    private CommandResult hang(JsonObject pod, PodCommand command, ApiRequest request) {
        String path = BuiltInKinds.of(V1Pod.class).path(command.pod());
        long end = scheduler.nanoTime() + command.timeout().toNanos();
        while (objects.apply(path)
                .filter(now -> Json.uid(now).equals(Json.uid(pod)) && isRunning(now, command.container()))
                .isPresent()) {
            long left = end - scheduler.nanoTime();
            if (left <= 0) {
                throw new KubeApi.NoReplyException(PodRequests.describeTimeout(request));
            }
            try {
                scheduler.sleep(Duration.ofNanos(Math.min(left, LOOK.toNanos())));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new KubeApi.NoReplyException("interrupted", e);
            }
        }
        return KILLED;
    }

    private static Optional<ApiResponse> refuse(JsonObject pod, String container) {
        return find(Json.object(pod, "spec"), container, "containers", "initContainers")
                        .isPresent()
                ? Optional.empty()
                : Optional.of(ErrorStatus.response(
                        400,
                        "BadRequest",
                        "container " + container + " is not valid for pod "
                                + Json.key(pod).name()));
    }

    private static boolean isRunning(JsonObject pod, String container) {
        return find(Json.object(pod, "status"), container, "containerStatuses", "initContainerStatuses")
                .filter(status -> Json.object(status, "state").has("running"))
                .isPresent();
    }

    private static Optional<JsonObject> find(JsonObject parent, String name, String... lists) {
        return Stream.of(lists)
                .flatMap(list -> Json.objects(parent, list).stream())
                .filter(each -> Json.text(each, "name").equals(name))
                .findFirst();
    }

    private static V1Pod decode(JsonObject pod) {
        return Codec.SHARED.decode(V1Pod.class, pod);
    }
}
