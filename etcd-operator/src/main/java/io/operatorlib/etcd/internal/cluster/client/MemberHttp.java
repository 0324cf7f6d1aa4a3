package io.operatorlib.etcd.internal.cluster.client;

import io.operatorlib.etcd.EtcdException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/** Reads what members and uploaders show by HTTP. */
public final class MemberHttp {
    /** The metrics of a member have some hundred kilobytes. */
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    private static final OkHttpClient PLAIN = DirectClients.newHttpClient();

    private MemberHttp() {}

    /** The text at a path of a member's client URL. */
    static String get(Target member, String path, Duration atMost) {
        return get(member.clientUrl() + path, Optional.of(member), atMost);
    }

    /** The text at a URL without TLS. */
    public static String get(String url, Duration atMost) {
        return get(url, Optional.empty(), atMost);
    }

    private static String get(String url, Optional<Target> target, Duration atMost) {
        try {
            var client = PLAIN.newBuilder().connectTimeout(atMost).readTimeout(atMost);
            var request = new Request.Builder()
                    .url(url)
                    .header("Connection", "close") // a stopping etcd waits for connections that clients leave open
                    .header("Accept-Encoding", "identity") // compression would cost the member CPU time
                    .build();
            if (request.isHttps()) {
                var member = target.orElseThrow();
                new ClientTls(member.credentials()).configure(client, member.host());
            }
            try (Response response = client.build().newCall(request).execute()) {
                if (!response.isSuccessful()) {
                    throw new IOException("the status is " + response.code());
                }
                return new String(response.body().byteStream().readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new EtcdException(EtcdException.Reason.NO_ANSWER, url + " does not answer: " + e, e);
        }
    }
}
