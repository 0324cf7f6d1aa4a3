package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.util.Context;
import com.azure.core.util.CoreUtils;
import com.microsoft.aad.msal4j.IHttpClient;
import com.microsoft.aad.msal4j.IHttpResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets Microsoft's libraries for blobs and for logins send through {@link StoreHttp}. They ask for a part at a time. */
record AzureTransport(StoreHttp http) implements HttpClient, IHttpClient {
    @Override
    public Mono<HttpResponse> send(HttpRequest request) {
        return Mono.fromCallable(() -> sendSync(request, Context.NONE));
    }

    @Override
    public HttpResponse sendSync(HttpRequest request, Context context) {
        var body = request.getBodyAsBinaryData();
        try (var response = http.sendRepeatedly(
                StoreHttp.request(
                        request.getHttpMethod().name(),
                        request.getUrl().toString(),
                        request.getHeaders().toMap(),
                        body == null ? 0 : Objects.requireNonNullElse(body.getLength(), -1L),
                        body == null ? null : body::writeTo),
                /* streamed= */ false)) {
            return new Answer(
                    request,
                    response.code(),
                    new HttpHeaders().setAll(response.headers().toMultimap()),
                    StoreHttp.bytes(response.body().byteStream()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public IHttpResponse send(com.microsoft.aad.msal4j.HttpRequest request) throws IOException {
        byte[] body = Objects.requireNonNullElse(request.body(), "").getBytes(StandardCharsets.UTF_8);
        try (var response = http.sendRepeatedly(
                StoreHttp.request(
                        request.httpMethod().name(),
                        request.url().toString(),
                        Objects.requireNonNullElse(request.headers(), Map.of()),
                        body.length,
                        out -> out.write(body)),
                /* streamed= */ false)) {
            var answer = new com.microsoft.aad.msal4j.HttpResponse()
                    .statusCode(response.code())
                    .body(new String(StoreHttp.bytes(response.body().byteStream()), StandardCharsets.UTF_8));
            answer.addHeaders(response.headers().toMultimap());
            return answer;
        }
    }

    private static final class Answer extends HttpResponse {
        private final int status;
        private final HttpHeaders headers;
        private final byte[] body;

        Answer(HttpRequest request, int status, HttpHeaders headers, byte[] body) {
            super(request);
            this.status = status;
            this.headers = headers;
            this.body = body;
        }

        @Override
        public int getStatusCode() {
            return status;
        }

        @Override
        @SuppressWarnings("deprecation") // it is abstract
        public String getHeaderValue(String name) {
            return headers.getValue(HttpHeaderName.fromString(name));
        }

        @Override
        public HttpHeaders getHeaders() {
            return headers;
        }

        @Override
        public Flux<ByteBuffer> getBody() {
            return getBodyAsByteArray().map(ByteBuffer::wrap).flux();
        }

        @Override
        public Mono<byte[]> getBodyAsByteArray() {
            return body.length == 0 ? Mono.empty() : Mono.just(body);
        }

        @Override
        public Mono<String> getBodyAsString() {
            return getBodyAsByteArray().map(bytes -> CoreUtils.bomAwareToString(bytes, null));
        }

        @Override
        public Mono<String> getBodyAsString(Charset charset) {
            return getBodyAsByteArray().map(bytes -> new String(bytes, charset));
        }
    }
}
