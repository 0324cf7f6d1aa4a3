package io.operatorlib.etcd.internal.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.grpc.ManagedChannel;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.tls.Certificate;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import testsupport.LargeOnly;
import testsupport.ProxyQuestions;

@Isolated("replaces the proxy selector of the JVM")
class DirectClientsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Test
    void theChannelToAMemberUsesNoProxy() throws Exception {
        try (var questions = ProxyQuestions.record();
                var member = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var channels = new EtcdChannels()) {
            var endpoint =
                    new Etcd.Endpoint("http://db-1.db.default.svc:2380", "http://127.0.0.1:" + member.getLocalPort());
            member.setSoTimeout((int) PATIENCE.toMillis());

            var _ = ((ManagedChannel) channels.of(new Target(endpoint, Credentials.NONE))).getState(true);
            member.accept().close();

            assertThat(questions.about(member.getLocalPort())).isEmpty();
        }
    }

    private static int start(HttpServer member) {
        member.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 1);
                exchange.getResponseBody().write('1');
            }
        });
        member.start();
        return member.getAddress().getPort();
    }

    @Test
    void aRequestByHttpUsesNoProxy() throws Exception {
        HttpServer member = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (var questions = ProxyQuestions.record()) {
            int port = start(member);

            assertThat(MemberHttp.get("http://127.0.0.1:" + port + "/metrics", PATIENCE))
                    .isEqualTo("1");

            assertThat(questions.about(port)).isEmpty();
            assertThat(DirectClients.newHttpClient().proxy()).isEqualTo(Proxy.NO_PROXY);
        } finally {
            member.stop(0);
        }
    }

    @LargeOnly
    @Test
    void aRequestByHttpsAcceptsOnlyTheCertificateOfItsMember() throws Exception {
        Instant now = Instant.now();
        Duration day = Duration.ofDays(1);
        var authority = Certificate.authority("ca", now, day);
        var certificate = authority.issue("db-1", List.of("db-1.db.default.svc"), now, day);
        var credentials = new Credentials(authority.chain(), certificate.chain(), certificate.key(), "", "");
        HttpsServer member = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.setHttpsConfigurator(new HttpsConfigurator(certificate.clientContext(authority.chain())));
        try {
            String url = "https://127.0.0.1:" + start(member);
            var own = new Target(new Etcd.Endpoint("https://db-1.db.default.svc:2380", url), credentials);
            var other = new Target(new Etcd.Endpoint("https://db-2.db.default.svc:2380", url), credentials);

            assertThat(MemberHttp.get(own, "/metrics", PATIENCE)).isEqualTo("1");
            assertThatThrownBy(() -> MemberHttp.get(other, "/metrics", PATIENCE))
                    .hasCauseInstanceOf(SSLPeerUnverifiedException.class);
        } finally {
            member.stop(0);
        }
    }
}
