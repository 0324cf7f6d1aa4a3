package io.operatorlib.internal.kube;

import io.operatorlib.PodCommand;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * The connection of one command in a pod. It is new, and is never used again.
 *
 * <p>The command runs inside a network interceptor, because OkHttp 4 gives access to an upgraded socket nowhere else.
 */
final class HttpExec {
    private static final int UPGRADED = 101;

    /** A Status has a few hundred bytes. A proxy may answer with anything. */
    private static final int LONGEST_REFUSAL = 64 << 10;

    private final ApiRequest request;
    private final PodCommand command;
    private final Executor threads;
    private final Call call;
    private final CompletableFuture<ApiResponse> reply = new CompletableFuture<>();

    /** @param plain has the URL and the credentials */
    HttpExec(OkHttpClient client, Request plain, ApiRequest request) {
        this.request = request;
        this.command = PodRequests.decodeCommand(request);
        this.threads = client.dispatcher().executorService();
        this.call = client.newBuilder()
                .connectionPool(new ConnectionPool(0, 1, TimeUnit.SECONDS))
                .retryOnConnectionFailure(false)
                .addNetworkInterceptor(this::exchange)
                .build()
                .newCall(buildUpgrade(plain, command));
    }

    private static Request buildUpgrade(Request plain, PodCommand command) {
        var url = plain.url()
                .newBuilder()
                .removeAllQueryParameters("command")
                .addQueryParameter("stdin", String.valueOf(!command.input().isEmpty()))
                .addQueryParameter("stdout", "true")
                .addQueryParameter("stderr", "true");
        command.arguments()
                .forEach(each ->
                        url.addEncodedQueryParameter("command", URLEncoder.encode(each, StandardCharsets.UTF_8)));
        return plain.newBuilder()
                .url(url.build())
                .post(RequestBody.create(new byte[0]))
                .header("Accept", "application/json, */*")
                .header("Accept-Encoding", "identity")
                .header("Connection", "Upgrade")
                .header("Upgrade", "SPDY/3.1")
                .header("X-Stream-Protocol-Version", "v4.channel.k8s.io")
                .build();
    }

    /** Tells whether a call is that of a command. */
    static boolean isCommand(Call call) {
        return call.request().header("Upgrade") != null;
    }

    /** Runs the command, and closes the connection at the deadline at the latest. */
    ApiResponse run(Duration deadline) {
        threads.execute(() -> {
            try {
                call.execute().close();
            } catch (IOException | RuntimeException e) {
                reply.completeExceptionally(e);
            }
        });
        try {
            return reply.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubeApi.NoReplyException("interrupted", e);
        } catch (TimeoutException e) {
            throw new KubeApi.NoReplyException(PodRequests.describeTimeout(request), e);
        } catch (ExecutionException e) {
            throw new KubeApi.NoReplyException(String.valueOf(e.getCause()), e);
        } finally {
            call.cancel();
        }
    }

    private Response exchange(Interceptor.Chain chain) throws IOException {
        Socket socket = Objects.requireNonNull(chain.connection()).socket();
        Response response = chain.proceed(chain.request());
        if (response.isSuccessful()) {
            throw new IOException("the server did not upgrade the connection");
        } else if (response.code() != UPGRADED) {
            reply.complete(ApiResponse.of(
                    response.code(), response.peekBody(LONGEST_REFUSAL).string()));
        } else if (request.tooLate(System.nanoTime())) { // the command starts only when its streams are opened
            throw new IOException("too late to be started");
        } else {
            Executor later =
                    CompletableFuture.delayedExecutor(ExecStreams.PING_INTERVAL.toSeconds(), TimeUnit.SECONDS, threads);
            reply.complete(new ExecStreams(socket.getInputStream(), socket.getOutputStream(), command.input())
                    .run(threads::execute, later::execute));
        }
        throw new IOException("the reply is complete"); // makes OkHttp close and release the connection
    }
}
