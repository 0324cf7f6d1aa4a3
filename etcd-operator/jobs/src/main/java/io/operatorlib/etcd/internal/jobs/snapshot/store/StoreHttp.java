package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.google.common.base.CharMatcher;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import okhttp3.Authenticator;
import okhttp3.ConnectionPool;
import okhttp3.Credentials;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okhttp3.Route;
import okio.BufferedSink;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client through which the libraries of all stores send, also when they log in. So the CAs, the proxy and the deadline
 * hold for every request.
 *
 * <p>It follows no redirect, because the credentials would go along. Amazon's library repeats requests itself,
 * because it also corrects the clock and finds errors in the body; the others use {@link #sendRepeatedly}.
 */
final class StoreHttp implements AutoCloseable {
    private static final Duration CONNECT = Duration.ofSeconds(10);

    /** How long a store may neither send nor take a byte. */
    private static final Duration SILENCE = Duration.ofSeconds(60);

    /** The same while an S3 server joins the parts of an upload. One that copies them was silent for 43 seconds at 8 GB. */
    private static final Duration JOINING = Duration.ofMinutes(10);

    /** How long an unused connection stays open. It is OkHttp's default. */
    private static final Duration IDLE = Duration.ofMinutes(5);

    /** For a deletion, which must also remove what was uploaded when the time is over. */
    private static final Duration CLEAN_UP = Duration.ofSeconds(15);

    /** The longest answer that is held in memory. A page of a listing has a few megabytes. */
    private static final int LONGEST_ANSWER = 16 << 20;

    private static final String PROXY_AUTHORIZATION = "Proxy-Authorization";

    private final Supplier<Duration> remaining;
    private final ProxyRules proxies;
    private final StoreTrust trust;
    private final OkHttpClient client;

    /** One of the ways to send. */
    interface Sender {
        Response send(Request request) throws IOException;
    }

    /** Writes the body of a request, and does so again for a retry. */
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    StoreHttp(StoreOptions options, @Nullable String caBundle) {
        remaining = options.remaining();
        proxies = new ProxyRules(options);
        trust = new StoreTrust(options, caBundle);
        var builder = new OkHttpClient.Builder()
                .protocols(List.of(Protocol.HTTP_1_1))
                // OkHttp keeps five by default, so reading ahead would connect again and again
                .connectionPool(new ConnectionPool(ReadAhead.WINDOW, IDLE.toSeconds(), TimeUnit.SECONDS))
                .followRedirects(false)
                .connectTimeout(CONNECT)
                .readTimeout(SILENCE)
                .writeTimeout(SILENCE);
        trust.configure(builder);
        client = builder.build();
    }

    /** @param length of the content; -1 if it is not known */
    static Request request(
            String method, String url, Map<String, String> headers, long length, @Nullable Content content) {
        // the bytes of an object as they are stored, whatever its metadata says
        var request = new Request.Builder().url(url).header("Accept-Encoding", "identity");
        headers.forEach((name, value) -> {
            if (!CharMatcher.inRange(' ', '~').matchesAllOf(value)) {
                throw new SnapshotException(
                        Reason.WrongCredentials,
                        "the credentials contain a line break or a character outside ASCII; correct them in their Secret");
            }
            request.header(name, value);
        });
        request.removeHeader("Expect"); // some proxies never answer it
        if (!method.equals("PUT") && !method.equals("POST")) {
            return request.method(method, null).build();
        }
        return request.method(method, new RequestBody() {
                    @Override
                    public @Nullable MediaType contentType() {
                        return null; // it is among the headers, which are signed
                    }

                    @Override
                    public long contentLength() {
                        return content == null ? 0 : length;
                    }

                    @Override
                    public void writeTo(BufferedSink sink) throws IOException {
                        if (content != null) {
                            content.writeTo(sink.outputStream());
                        }
                    }
                })
                .build();
    }

    Response send(Request request) throws IOException {
        var route = client.newBuilder();
        proxies.of(request.url())
                .ifPresent(proxy -> route.proxy(new Proxy(
                                Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port())))
                        .proxyAuthenticator(new ProxyLogin(proxy)));
        return send(route, request);
    }

    /**
     * Sends a request until it gets an answer other than a transient error, or has no attempt left.
     *
     * @param streamed false to read the answer into memory, so that one which breaks off is repeated, too
     */
    Response sendRepeatedly(Request request, boolean streamed) throws IOException {
        return repeat(Attempts.OF_STORE, request, next -> streamed ? send(next) : buffer(send(next)));
    }

    /** Like {@link #sendRepeatedly}, for an agent on the pod's own node, which no proxy can reach. */
    Response askAgent(Request request) throws IOException {
        return repeat(
                Attempts.OF_AGENT,
                request,
                next -> buffer(send(client.newBuilder().proxy(Proxy.NO_PROXY), next)));
    }

    private static Response repeat(int most, Request request, Sender sender) throws IOException {
        var attempts = new Attempts(most);
        while (true) {
            try {
                var response = sender.send(request);
                if (!Attempts.isTransient(response.code()) || !attempts.awaitNext()) {
                    return response;
                }
                response.close();
            } catch (IOException e) {
                if (!attempts.awaitNext()) {
                    throw e;
                }
            }
        }
    }

    private static Response buffer(Response response) throws IOException {
        try (var body = response.body()) {
            return response.newBuilder()
                    .body(ResponseBody.create(bytes(body.byteStream()), body.contentType()))
                    .build();
        }
    }

    private Response send(OkHttpClient.Builder route, Request request) throws IOException {
        var limit = request.method().equals("DELETE") ? CLEAN_UP : remaining.get();
        if (request.method().equals("POST") && request.url().queryParameter("uploadId") != null) {
            route.readTimeout(JOINING);
        }
        // rounded up, because 0 means no limit; the limit includes reading the answer
        return route.callTimeout(Duration.ofMillis(Math.min(limit.toMillis() + 1, Integer.MAX_VALUE)))
                .build()
                .newCall(request)
                .execute();
    }

    /** A record, because connections are reused only among equal ones. */
    private record ProxyLogin(HttpUrl proxy) implements Authenticator {
        @Override
        public @Nullable Request authenticate(@Nullable Route route, Response refusal) {
            if (proxy.username().isEmpty() || refusal.request().header(PROXY_AUTHORIZATION) != null) {
                return null;
            }
            String login = Credentials.basic(proxy.username(), proxy.password(), StandardCharsets.UTF_8);
            return refusal.request()
                    .newBuilder()
                    .header(PROXY_AUTHORIZATION, login)
                    .build();
        }
    }

    /** Reads what must fit into memory. */
    static byte[] bytes(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(LONGEST_ANSWER + 1);
        if (bytes.length > LONGEST_ANSWER) {
            throw new SnapshotException(
                    Reason.Damaged, "the store sends more than " + LONGEST_ANSWER + " bytes where a few are expected");
        }
        return bytes;
    }

    /** The value of {@code Content-MD5}, without which a bucket with Object Lock takes nothing. */
    static byte[] md5(byte[] bytes, int size) {
        try {
            var digest = MessageDigest.getInstance("MD5");
            digest.update(bytes, 0, size);
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Says that the time for the command is over, and what to do; empty if some is left. */
    Optional<String> describeTimeout() {
        try {
            return remaining.get().isZero() ? Optional.of("no time is left") : Optional.empty();
        } catch (SnapshotException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    /** Host and port of the proxy for a URL; empty if there is none. */
    Optional<String> proxy(String url) {
        return Optional.ofNullable(HttpUrl.parse(url))
                .flatMap(proxies::of)
                .map(proxy -> proxy.host() + ":" + proxy.port());
    }

    String trustAdvice() {
        return trust.advice();
    }

    @Override
    public void close() {
        client.connectionPool().evictAll();
    }
}
