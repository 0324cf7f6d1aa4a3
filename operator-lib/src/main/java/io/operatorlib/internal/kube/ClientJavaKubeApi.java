package io.operatorlib.internal.kube;

import io.kubernetes.client.openapi.ApiClient;
import io.operatorlib.internal.kube.config.ClusterDiscovery;
import io.operatorlib.internal.kube.config.Connection;
import io.operatorlib.internal.kube.config.Connection.Access;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import okhttp3.Call;
import okhttp3.CipherSuite;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Dispatcher;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.BufferedSink;
import org.jspecify.annotations.Nullable;

/**
 * The client of a real API server.
 *
 * <p>If the server refuses the credentials and there are newer ones, the request is sent once more with them.
 *
 * <p>Each request uses its own connection (HTTP/1.1), and is sent by the thread that waits for the reply. A request
 * that may have reached the server is never retried. If a thread is interrupted while it waits for a reply, it gets a
 * {@link KubeApi.NoReplyException} at once, with its interrupt flag set. All threads are daemon threads.
 *
 * <p>After a timeout, the next requests use new connections. Watches are ended only if a {@link SilenceCheck} finds that the open
 * connections were dropped.
 */
public final class ClientJavaKubeApi implements KubeApi {
    private static final int UNAUTHORIZED = 401;

    // more than any operator sends at a time: the engine limits parallel requests, not the transport
    private static final int MOST_CALLS = 1024;

    private static final Duration SHORTEST = Duration.ofMillis(1);

    private static final Duration IDLE_THREAD = Duration.ofSeconds(30);

    private static final int MOST_IDLE = 64; // more than the workers of an operator

    /** A kube-apiserver closes idle connections after 90 seconds. This client must close them first. */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(45);

    /** Parsing one takes as long as building the rest of a request. */
    private static final Map<String, MediaType> MEDIA_TYPES = Stream.of(
                    KubeClient.JSON, KubeClient.APPLY, KubeClient.MERGE_PATCH, KubeClient.JSON_PATCH)
            .collect(Collectors.toUnmodifiableMap(name -> name, MediaType::get));

    /** After this time the informers have given up their silent watches themselves. */
    private static final Duration LONGEST_SENTINEL_PING = Duration.ofSeconds(90);

    /** An API server answers a ping with a few bytes. A proxy may answer with anything. */
    private static final int LONGEST_PING_REPLY = 64 * 1024;

    private final Connection connection;
    private final Executor background = threads("kube-api");
    private final SilenceCheck silence = new SilenceCheck(new Checked(), task -> later(SilenceCheck.PATIENCE, task));
    private final KeepAlive keepAlive = new KeepAlive(this::later, this::ping, silence::begin);

    /** The client of the latest request. Another one replaces it when a certificate has changed. */
    private volatile @Nullable OkHttpClient latest;

    /** A client with the address, the TLS settings and the bearer token of client-java. */
    public ClientJavaKubeApi(ApiClient apiClient) {
        this(new ApiClientConnection(
                apiClient,
                configureClient(apiClient.getHttpClient().newBuilder(), dispatcher(threads("kube-api")))
                        .build()));
    }

    private ClientJavaKubeApi(Connection connection) {
        this.connection = connection;
    }

    /**
     * A client for the cluster that kubectl would use here: that of {@code KUBECONFIG} or {@code ~/.kube/config}, or
     * else that of the pod's service account.
     *
     * @throws IllegalStateException if there is none, or its settings cannot be used
     */
    public static ClientJavaKubeApi fromEnvironment() {
        return new ClientJavaKubeApi(discovery(UnaryOperator.identity()).find());
    }

    /**
     * A client for the current context of a kubeconfig file.
     *
     * @throws IllegalStateException if the file does not exist or cannot be used
     */
    public static ClientJavaKubeApi fromKubeconfig(Path file) {
        return new ClientJavaKubeApi(discovery(UnaryOperator.identity()).of(file));
    }

    /**
     * A client for the current context of a kubeconfig that a user has supplied.
     *
     * @throws IllegalStateException if the text needs a program or a file, or cannot be used
     */
    public static ClientJavaKubeApi fromUntrustedKubeconfig(String kubeconfig) {
        return new ClientJavaKubeApi(discovery(client -> client.addInterceptor(ClientJavaKubeApi::guardReply))
                .ofUntrusted(kubeconfig));
    }

    /** The user has chosen the server, so its reply must neither fill the heap nor appear in a message. */
    private static Response guardReply(Interceptor.Chain chain) throws IOException {
        Response response;
        try {
            response = chain.proceed(chain.request());
        } catch (ProtocolException _) {
            throw new ProtocolException("the reply is not valid HTTP"); // without the cause, which quotes the reply
        }
        if (chain.request().method().equals("GET")) {
            return response; // the caller reads it as a stream, and decides how much
        }
        try (response) {
            ResponseBody body = response.peekBody(CheckedReplies.MOST_BYTES + 1L);
            if (body.contentLength() > CheckedReplies.MOST_BYTES) {
                throw new IOException(CheckedReplies.TOO_LARGE);
            }
            return response.newBuilder().body(body).build();
        }
    }

    private static ClusterDiscovery discovery(UnaryOperator<OkHttpClient.Builder> further) {
        ThreadPoolExecutor threads = threads("kube-api");
        Dispatcher dispatcher = dispatcher(threads);
        return ClusterDiscovery.ofProcess(
                () -> further.apply(configureClient(new OkHttpClient.Builder(), dispatcher))
                        .connectionSpecs(List.of(preferringChaCha20(), ConnectionSpec.CLEARTEXT)),
                InstantSource.system(),
                threads);
    }

    /**
     * OkHttp's cipher suites, with ChaCha20 first. Only code of the optimizing compiler uses the CPU's instructions for
     * AES; until then, and for ever with {@code -XX:TieredStopAtLevel=1}, AES takes three to four times as long.
     */
    private static ConnectionSpec preferringChaCha20() {
        var suites = Objects.requireNonNull(ConnectionSpec.MODERN_TLS.cipherSuites()).stream()
                .sorted(Comparator.comparing(suite -> !suite.javaName().contains("CHACHA20")))
                .toArray(CipherSuite[]::new);
        return new ConnectionSpec.Builder(ConnectionSpec.MODERN_TLS)
                .cipherSuites(suites)
                .build();
    }

    static Dispatcher dispatcher(ThreadPoolExecutor threads) {
        var dispatcher = new Dispatcher(threads);
        dispatcher.setMaxRequests(MOST_CALLS);
        dispatcher.setMaxRequestsPerHost(MOST_CALLS);
        return dispatcher;
    }

    private static OkHttpClient.Builder configureClient(OkHttpClient.Builder client, Dispatcher dispatcher) {
        return client.dispatcher(dispatcher)
                .protocols(List.of(Protocol.HTTP_1_1))
                .socketFactory(new InterruptibleSockets())
                .connectionPool(new ConnectionPool(MOST_IDLE, LONGEST_IDLE.toSeconds(), TimeUnit.SECONDS))
                .followRedirects(false)
                .readTimeout(Duration.ZERO);
    }

    static ThreadPoolExecutor threads(String name) {
        return new ThreadPoolExecutor(
                0,
                MOST_CALLS,
                IDLE_THREAD.toSeconds(),
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                Thread.ofPlatform().name(name + "-", 1).daemon().factory());
    }

    @Override
    public ApiResponse send(ApiRequest request) {
        keepAlive.noteRequest();
        long start = System.nanoTime();
        Access access = access(request, start);
        ApiResponse response = send(request, access, left(request, start));
        if (response.status() != UNAUTHORIZED || !renewAccess(access, request, start)) {
            return response;
        }
        response.close();
        Access renewed = access(request, start);
        return send(request, renewed, left(request, start)); // the refused request had no effect
    }

    private void later(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, background)
                .execute(task);
    }

    private void ping() {
        try {
            ping(UnaryOperator.identity(), KeepAlive.INTERVAL);
        } catch (NoReplyException _) {
            // the watches report an outage
        }
    }

    /** The path needs no permission, and API Priority and Fairness exempts it from its queues, unlike {@code /version}. */
    private void ping(UnaryOperator<OkHttpClient> through, Duration deadline) {
        var request = ApiRequest.of(ApiRequest.Method.GET, "/livez")
                .with("exclude", "etcd")
                .within(deadline);
        Access access = access(request, System.nanoTime());
        Call call = through.apply(access.http()).newCall(http(request, access));
        call.timeout().timeout(deadline.toNanos(), TimeUnit.NANOSECONDS);
        try (Response response = call.execute()) {
            // only a reply that was read frees its connection
            var _ = response.body().byteStream().readNBytes(LONGEST_PING_REPLY);
        } catch (IOException e) {
            throw noReply(request, e);
        }
    }

    /** The connections of this client, as a {@link SilenceCheck} sees them. */
    private final class Checked implements SilenceCheck.Connections {
        @Override
        public SilenceCheck.Sentinel newSentinel() {
            var own = new ConnectionPool(1, LONGEST_IDLE.toSeconds(), TimeUnit.SECONDS);
            return () -> CompletableFuture.runAsync(
                    () -> ping(http -> http.newBuilder().connectionPool(own).build(), LONGEST_SENTINEL_PING),
                    background);
        }

        /** Commands stay: they cannot be repeated safely, and their connections may be intact. */
        @Override
        public Runnable retire() {
            OkHttpClient http = Objects.requireNonNull(latest);
            http.connectionPool().evictAll();
            List<Call> open = http.dispatcher().runningCalls().stream()
                    .filter(call -> !HttpExec.isCommand(call))
                    .toList();
            return () -> open.forEach(Call::cancel);
        }
    }

    /** If that connection was dropped, so were the idle ones, and each would cost another request all of its time. */
    private void noteTimeout(Access access) {
        access.http().connectionPool().evictAll();
        keepAlive.noteTimeout();
    }

    /** The rest of the request's time, at least an instant: OkHttp takes zero for no limit. */
    private static Duration left(ApiRequest request, long start) {
        Duration left = request.deadline().minusNanos(System.nanoTime() - start);
        return left.compareTo(SHORTEST) < 0 ? SHORTEST : left;
    }

    private ApiResponse send(ApiRequest request, Access access, Duration deadline) {
        if (PodRequests.isCommand(request)) {
            return new HttpExec(access.http(), http(request, access), request).run(deadline);
        }
        Call call = access.http().newCall(http(request, access));
        call.timeout().timeout(deadline.toNanos(), TimeUnit.NANOSECONDS);
        try {
            Response response = call.execute();
            // a list is read as it arrives; the reply to a write is one object, and needs no further buffer
            InputStream body = request.method().mutating()
                    ? new ByteArrayInputStream(response.body().bytes())
                    : response.body().byteStream();
            return new ApiResponse(response.code(), headers(response), body);
        } catch (IOException e) {
            if (e instanceof InterruptedIOException && !Thread.currentThread().isInterrupted()) {
                noteTimeout(access);
            }
            throw noReply(request, e);
        }
    }

    private Access access(ApiRequest request, long start) {
        try {
            Access access = connection.access(left(request, start));
            latest = access.http();
            return access;
        } catch (IOException e) {
            throw new NoReplyException(
                    "no credentials for " + connection.server().host() + ": " + e.getMessage(), e);
        } catch (InterruptedException _) {
            throw interrupted(request);
        }
    }

    private static boolean renewAccess(Access access, ApiRequest request, long start) {
        try {
            return access.renew(left(request, start));
        } catch (InterruptedException _) {
            throw interrupted(request);
        }
    }

    private static NoReplyException noReply(ApiRequest request, IOException e) {
        String what = request.method() + " " + request.path();
        if (Thread.currentThread().isInterrupted()) {
            return new NoReplyException("interrupted during " + what, e);
        }
        return new NoReplyException(
                what + ": " + (e instanceof InterruptedIOException ? "no reply within " + request.deadline() : e), e);
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        long start = System.nanoTime();
        Access access = access(request, start);
        ApiWatch watch = watch(request, access, left(request, start));
        if (watch.status() != UNAUTHORIZED || !renewAccess(access, request, start)) {
            return watch;
        }
        watch.close();
        Access renewed = access(request, start);
        return watch(request, renewed, left(request, start));
    }

    private static NoReplyException interrupted(ApiRequest request) {
        Thread.currentThread().interrupt();
        return noReply(request, new InterruptedIOException());
    }

    private ApiWatch watch(ApiRequest request, Access access, Duration deadline) {
        // Kubernetes 1.37 compresses a streaming list as several gzip members, and OkHttp fails after the first.
        var uncompressed = http(request, access).newBuilder().header("Accept-Encoding", "identity");
        var watch = new HttpWatch(access.http().newCall(uncompressed.build()));
        try {
            watch.begin().get(deadline.toNanos(), TimeUnit.NANOSECONDS);
            keepAlive.noteWatch(watch::isOpen);
            return watch;
        } catch (InterruptedException _) {
            watch.close();
            throw interrupted(request);
        } catch (TimeoutException _) {
            watch.close();
            noteTimeout(access);
            throw noReply(request, new InterruptedIOException());
        } catch (ExecutionException e) {
            throw noReply(request, e.getCause() instanceof IOException io ? io : new IOException(e));
        }
    }

    private Request http(ApiRequest request, Access access) {
        var url =
                connection.server().newBuilder().addPathSegments(request.path().substring(1));
        request.query().forEach(url::addQueryParameter);
        return new Request.Builder()
                .url(url.build())
                .method(request.method().name(), body(request))
                .headers(access.headers())
                .header("Accept", chooseAcceptHeader(request))
                .header("User-Agent", "operator-lib")
                .build();
    }

    private static String chooseAcceptHeader(ApiRequest request) {
        return request.method().mutating() || request.contentType().isEmpty()
                ? "application/json"
                : request.contentType();
    }

    private static @Nullable RequestBody body(ApiRequest request) {
        if (request.method() == ApiRequest.Method.GET) {
            return null;
        }
        byte[] bytes = request.body().getBytes(StandardCharsets.UTF_8);
        MediaType type = mediaType(request.contentType());
        return new RequestBody() {
            @Override
            public @Nullable MediaType contentType() {
                return type;
            }

            @Override
            public long contentLength() {
                return bytes.length;
            }

            // so that OkHttp does not send a write again whose first try may have taken effect
            @Override
            public boolean isOneShot() {
                return true;
            }

            // the process may have been paused since the request was created; without the body the server does nothing
            @Override
            public void writeTo(BufferedSink sink) throws IOException {
                if (request.tooLate(System.nanoTime())) {
                    throw new InterruptedIOException("too late to be sent");
                }
                sink.write(bytes);
            }
        };
    }

    private static @Nullable MediaType mediaType(String name) {
        MediaType usual = MEDIA_TYPES.get(name);
        return usual != null || name.isEmpty() ? usual : MediaType.get(name);
    }

    static Map<String, String> headers(Response response) {
        var headers = new HashMap<String, String>();
        for (var header : response.headers()) {
            headers.putIfAbsent(header.getFirst().toLowerCase(Locale.ROOT), header.getSecond());
        }
        return headers;
    }
}
