package io.operatorlib.internal.kube;

import io.operatorlib.CommandResult;
import io.operatorlib.PodClient;
import io.operatorlib.PodClientException;
import io.operatorlib.PodClientException.Reason;
import io.operatorlib.PodCommand;
import io.operatorlib.ResourceKey;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link PodClient} on top of a {@link KubeApi}. It turns every reply but a success into an exception that is safe to show. */
final class ApiPodClient implements PodClient {
    /** The container runtime names a new ID in each error, which would change the resource's status at each attempt. */
    private static final Pattern RUNTIME_ID = Pattern.compile("[0-9a-f]{64}");

    private final KubeApi api;
    private final Method method;
    private final UnaryOperator<ApiRequest> permit;

    ApiPodClient(KubeApi api, Method method, UnaryOperator<ApiRequest> permit) {
        this.api = api;
        this.method = method;
        this.permit = permit;
    }

    @Override
    public CommandResult exec(PodCommand command) {
        List<String> hidden = command.arguments().stream().skip(1).toList();
        CommandResult result =
                send(PodRequests.exec(method, command), command.toString(), hidden, PodRequests::decodeResult);
        if (result.exitCode() != 0) {
            throw new PodClientException(Reason.COMMAND_FAILED, command + " ended with " + result, result);
        }
        return result;
    }

    @Override
    public String log(ResourceKey pod, String container, int lines) {
        String subject = "the log of container " + container + " of pod " + pod;
        return send(PodRequests.log(pod, container, lines), subject, List.of(), ApiPodClient::readLog);
    }

    private static Optional<String> readLog(ApiResponse reply) {
        try {
            byte[] log = reply.body().readNBytes(PodRequests.MOST_OUTPUT_BYTES + 1);
            return log.length > PodRequests.MOST_OUTPUT_BYTES
                    ? Optional.empty()
                    : Optional.of(new String(log, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new KubeApi.NoReplyException("the connection broke", e);
        }
    }

    /** @param read returns nothing if the output is too large */
    private <R> R send(
            ApiRequest request, String subject, List<String> hidden, Function<ApiResponse, Optional<R>> read) {
        try (ApiResponse reply = api.send(permit.apply(request))) {
            if (reply.ok()) {
                return read.apply(reply)
                        .orElseThrow(() -> new PodClientException(
                                Reason.OUTPUT_TOO_LARGE,
                                subject + " has more than " + (PodRequests.MOST_OUTPUT_BYTES >> 20) + " MiB of output",
                                null));
            }
            String why = hide(hidden, ApiException.of(request, reply).status());
            if (reply.status() >= 500) {
                throw unknown(subject, RUNTIME_ID.matcher(why).replaceAll("..."));
            }
            String advice = reply.status() == 403
                    ? ". If the permission is missing, declare it with ControllerOptions.podClientMay"
                    : "";
            throw new PodClientException(Reason.REQUEST_REFUSED, subject + " was refused: " + why + advice, null);
        } catch (KubeApi.NoReplyException e) {
            PodClientException unknown = unknown(subject, String.valueOf(e.getMessage()));
            unknown.initCause(e);
            throw unknown;
        }
    }

    private static PodClientException unknown(String subject, String why) {
        return new PodClientException(Reason.RESULT_UNKNOWN, subject + " has no known result: " + why, null);
    }

    /** An admission webhook can quote the command in its error, and a proxy the URL. */
    private static String hide(List<String> arguments, String error) {
        String any = arguments.stream()
                .filter(argument -> !argument.isBlank())
                .flatMap(argument -> Stream.of(argument, URLEncoder.encode(argument, StandardCharsets.UTF_8)))
                .sorted(Comparator.comparing(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return any.isEmpty() ? error : error.replaceAll("(?<![\\w-])(" + any + ")(?![\\w-])", "***");
    }
}
