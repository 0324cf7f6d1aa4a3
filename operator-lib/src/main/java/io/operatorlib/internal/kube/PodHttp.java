package io.operatorlib.internal.kube;

import java.io.IOException;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Headers;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * The HTTP client for the addresses of pods. Thread-safe.
 *
 * <p><b>Guarantees.</b> A request goes straight to its address. It follows no redirect, and ignores the JVM's proxy, which is meant for
 * the world outside the cluster and usually cannot reach a pod.
 *
 * <p><b>Limits.</b> If a reused connection turns out to be closed, the request is sent again, so it must be safe to repeat.
 */
public final class PodHttp {
    /** A pod that accepts no connection in this time is gone. */
    private static final Duration CONNECT = Duration.ofSeconds(5);

    /** The JDK's server, which agents and webhooks use, closes an idle connection after 30 seconds. This client closes it first. */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(20);

    /** One connection for each pod of some hundred clusters. */
    private static final int MOST_IDLE = 1024;

    private final OkHttpClient client;

    /** @param headers by their names in lower case */
    public record Reply(int status, Map<String, String> headers, String body) {}

    private PodHttp(OkHttpClient client) {
        this.client = client;
    }

    /** A client without TLS, whose requests take at most this time. */
    public static PodHttp create(Duration timeout) {
        return new PodHttp(new OkHttpClient.Builder()
                .proxy(Proxy.NO_PROXY)
                .followRedirects(false)
                .protocols(List.of(Protocol.HTTP_1_1))
                .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                .socketFactory(new InterruptibleSockets())
                .dispatcher(ClientJavaKubeApi.dispatcher(ClientJavaKubeApi.threads("pod-http")))
                .connectionPool(new ConnectionPool(MOST_IDLE, LONGEST_IDLE.toSeconds(), TimeUnit.SECONDS))
                .connectTimeout(CONNECT)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .callTimeout(timeout)
                .build());
    }

    /** A client with TLS, for servers whose certificate is trusted and valid for a host, whatever their address is. */
    public PodHttp withTls(X509TrustManager trust, String host) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new X509TrustManager[] {trust}, null);
        HostnameVerifier usual = client.hostnameVerifier();
        return new PodHttp(client.newBuilder()
                .connectionSpecs(List.of(ConnectionSpec.MODERN_TLS))
                .sslSocketFactory(context.getSocketFactory(), trust)
                .hostnameVerifier((_, session) -> usual.verify(host, session))
                .build());
    }

    /** Begins a GET request, and returns at once. Without a reply, the result fails with an {@link IOException}. */
    public CompletableFuture<Reply> get(String url, Map<String, String> headers) {
        var reply = new CompletableFuture<Reply>();
        var request = new Request.Builder().url(url).headers(Headers.of(headers));
        client.newCall(request.build()).enqueue(new Callback() {
            @Override
            public void onResponse(Call call, Response response) {
                try {
                    reply.complete(read(response));
                } catch (IOException | RuntimeException e) {
                    reply.completeExceptionally(e);
                }
            }

            @Override
            public void onFailure(Call call, IOException e) {
                reply.completeExceptionally(e);
            }
        });
        return reply;
    }

    /** Posts JSON, and waits for the reply. */
    public Reply post(String url, String json) throws IOException {
        var body = RequestBody.create(json.getBytes(StandardCharsets.UTF_8), MediaType.get(KubeClient.JSON));
        return read(client.newCall(new Request.Builder().url(url).post(body).build())
                .execute());
    }

    private static Reply read(Response response) throws IOException {
        try (response) {
            String body = new String(response.body().bytes(), StandardCharsets.UTF_8);
            return new Reply(response.code(), ClientJavaKubeApi.headers(response), body);
        }
    }
}
