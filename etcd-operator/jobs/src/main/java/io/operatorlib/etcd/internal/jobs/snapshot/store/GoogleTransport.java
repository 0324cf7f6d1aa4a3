package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.LowLevelHttpRequest;
import com.google.api.client.http.LowLevelHttpResponse;
import io.operatorlib.etcd.internal.jobs.snapshot.store.StoreHttp.Sender;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Optional;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Lets Google's libraries send through {@link StoreHttp}. */
final class GoogleTransport extends HttpTransport {

    private final Sender sender;

    GoogleTransport(Sender sender) {
        this.sender = sender;
    }

    @Override
    protected LowLevelHttpRequest buildRequest(String method, String url) {
        var headers = new HashMap<String, String>();
        return new LowLevelHttpRequest() {
            @Override
            public void addHeader(String name, String value) {
                headers.merge(name, value, (first, second) -> first + "," + second);
            }

            @Override
            @SuppressWarnings("deprecation") // the type of the content, for which this class has no other method
            public LowLevelHttpResponse execute() throws IOException {
                Optional.ofNullable(getContentType()).ifPresent(type -> headers.put("Content-Type", type));
                Optional.ofNullable(getContentEncoding()).ifPresent(name -> headers.put("Content-Encoding", name));
                var content = getStreamingContent();
                return new Answer(sender.send(StoreHttp.request(
                        method, url, headers, getContentLength(), content == null ? null : content::writeTo)));
            }
        };
    }

    private static final class Answer extends LowLevelHttpResponse {
        private final Response response;

        Answer(Response response) {
            this.response = response;
        }

        @Override
        public InputStream getContent() {
            return response.body().byteStream();
        }

        @Override
        public @Nullable String getContentEncoding() {
            return response.header("Content-Encoding");
        }

        @Override
        public long getContentLength() {
            return response.body().contentLength();
        }

        @Override
        public @Nullable String getContentType() {
            return response.header("Content-Type");
        }

        @Override
        public @Nullable String getStatusLine() {
            return null;
        }

        @Override
        public int getStatusCode() {
            return response.code();
        }

        @Override
        public String getReasonPhrase() {
            return response.message();
        }

        @Override
        public int getHeaderCount() {
            return response.headers().size();
        }

        @Override
        public String getHeaderName(int index) {
            return response.headers().name(index);
        }

        @Override
        public String getHeaderValue(int index) {
            return response.headers().value(index);
        }

        @Override
        public void disconnect() {
            response.close();
        }
    }
}
