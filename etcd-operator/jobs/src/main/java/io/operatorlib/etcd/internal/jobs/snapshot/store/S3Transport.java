package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.io.IOException;
import java.util.HashMap;
import okhttp3.Request;
import okhttp3.Response;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;

/** Lets Amazon's library send through {@link StoreHttp}. */
record S3Transport(StoreHttp http) implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest execution) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                var response = send(request(execution));
                return HttpExecuteResponse.builder()
                        .response(SdkHttpResponse.builder()
                                .statusCode(response.code())
                                .headers(response.headers().toMultimap())
                                .build())
                        .responseBody(
                                AbortableInputStream.create(response.body().byteStream(), response::close))
                        .build();
            }

            @Override
            public void abort() {
                // only the library's own timeouts call this, and none is set
            }
        };
    }

    private Response send(Request request) throws IOException {
        try {
            return http.send(request);
        } catch (SnapshotException e) {
            // as an error of the library, the end of the time reaches the code that knows which server was asked
            throw e.reason() == SnapshotException.Reason.Timeout ? SdkClientException.create("no time is left", e) : e;
        }
    }

    private static Request request(HttpExecuteRequest execution) {
        var request = execution.httpRequest();
        var headers = new HashMap<String, String>();
        request.forEachHeader((name, values) -> headers.put(name, String.join(",", values)));
        var content = execution.contentStreamProvider().orElse(null);
        return StoreHttp.request(
                request.method().name(),
                request.getUri().toString(),
                headers,
                request.firstMatchingHeader("Content-Length")
                        .map(Long::parseLong)
                        .orElse(-1L),
                content == null ? null : out -> content.newStream().transferTo(out));
    }

    @Override
    public void close() {
        http.close();
    }
}
