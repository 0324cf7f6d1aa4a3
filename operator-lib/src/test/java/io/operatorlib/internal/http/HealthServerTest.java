package io.operatorlib.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class HealthServerTest {
    private static final InetSocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final Fake operator = new Fake();
    private final HealthServer server = HealthServer.start(ANY, operator, () -> "a_metric 1\n");

    private static final class Fake implements RunningOperator {
        private boolean healthy = true;
        private boolean ready = true;
        private List<String> problems = List.of();
        private List<String> waiting = List.of();

        @Override
        public boolean stop(Duration atMost) {
            return true;
        }

        @Override
        public boolean healthy() {
            return healthy;
        }

        @Override
        public boolean ready() {
            return ready;
        }

        @Override
        public List<String> problems() {
            return problems;
        }

        @Override
        public List<String> waitingCalls() {
            return waiting;
        }

        @Override
        public Optional<String> explain(String plural, ResourceKey key) {
            return plural.equals("greetings") ? Optional.of("explained " + key + "\n") : Optional.empty();
        }
    }

    @AfterEach
    void close() {
        server.close();
    }

    private HttpResponse<String> ask(String method, String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.address().getPort() + path))
                .method(method, BodyPublishers.noBody())
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }

    @Test
    void repliesAreSentWithoutDelayUnlessConfiguredOtherwise() {
        String before = System.getProperty(HealthServer.NO_DELAY);
        try {
            System.clearProperty(HealthServer.NO_DELAY);
            HealthServer.prepare();
            assertThat(System.getProperty(HealthServer.NO_DELAY)).isEqualTo("true");

            System.setProperty(HealthServer.NO_DELAY, "false");
            HealthServer.prepare();
            assertThat(System.getProperty(HealthServer.NO_DELAY)).isEqualTo("false");
        } finally {
            System.setProperty(HealthServer.NO_DELAY, before == null ? "true" : before);
        }
    }

    @Test
    void aHealthyOperatorThatIsNotReadySaysSo() throws Exception {
        operator.ready = false;
        assertThat(ask("GET", "/healthz").statusCode()).isEqualTo(200);
        assertThat(ask("GET", "/readyz").statusCode()).isEqualTo(503);
        operator.ready = true;
        assertThat(ask("GET", "/readyz").statusCode()).isEqualTo(200);
    }

    @Test
    void anOperatorThatIsNotHealthySaysSo() throws Exception {
        operator.healthy = false;
        assertThat(ask("GET", "/healthz").statusCode()).isEqualTo(503);
        assertThat(ask("GET", "/healthz").body()).startsWith("not ok");
    }

    @Test
    void anOperatorThatIsNotReadySaysWhy() throws Exception {
        operator.ready = false;
        operator.problems = List.of("permission is missing: watch pods");
        assertThat(ask("GET", "/healthz").statusCode()).isEqualTo(200);
        assertThat(ask("GET", "/readyz").statusCode()).isEqualTo(503);
        assertThat(ask("GET", "/readyz").body()).isEqualTo("not ok\npermission is missing: watch pods\n");
    }

    @Test
    void metricsAreServedAsPrometheusReadsThem() throws Exception {
        var response = ask("GET", "/metrics");
        assertThat(response.body()).isEqualTo("a_metric 1\n");
        assertThat(response.headers().firstValue("Content-Type")).contains("text/plain; version=0.0.4; charset=utf-8");
    }

    @Test
    void aResourceIsExplainedToALocalClient() throws Exception {
        assertThat(ask("GET", "/debug/objects/greetings/default/hello").body()).isEqualTo("explained default/hello\n");
        assertThat(ask("GET", "/debug/objects/greetings/hello").body())
                .as("of a kind without namespaces")
                .isEqualTo("explained hello\n");
        for (String path : new String[] {"", "greetings", "pods/default/hello", "greetings/a/b/c"}) {
            assertThat(ask("GET", "/debug/objects/" + path).statusCode())
                    .as(path)
                    .isEqualTo(404);
        }
    }

    @Test
    void theWaitingCallsAreListedOneToALine() throws Exception {
        assertThat(ask("GET", "/debug/waiting").body()).isEqualTo("no call is waiting\n");
        operator.waiting = List.of("first", "second");
        assertThat(ask("GET", "/debug/waiting").body()).isEqualTo("first\nsecond\n");
    }

    @Test
    void theReplyDoesNotWaitForTheBodyOfTheRequest() throws IOException {
        try (var socket =
                new Socket(InetAddress.getLoopbackAddress(), server.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write("GET /metrics HTTP/1.1\r\nContent-Length: 1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            var reply = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            assertThat(reply.lines().anyMatch("a_metric 1"::equals)).isTrue();
        }
    }

    /** The status of both debug pages, which must be the same. */
    private static int debug(String from, String to, int port) throws IOException {
        int status = debug(from, to, port, "/debug/objects/greetings/hello");
        assertThat(debug(from, to, port, "/debug/waiting")).isEqualTo(status);
        return status;
    }

    private static int debug(String from, String to, int port, String path) throws IOException {
        try (var socket = new Socket()) {
            socket.bind(new InetSocketAddress(from, 0));
            socket.connect(new InetSocketAddress(to, port));
            socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            String status = new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
            return Integer.parseInt(status.split(" ")[1]);
        }
    }

    /** 127.0.0.2 stands for the address of the pod, 127.0.0.3 for another client. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aPortForwardReachesAPodThatListensOnItsOwnAddressAndNoOtherClientReadsExplanations() throws Exception {
        var pod = new InetSocketAddress("127.0.0.2", 0);
        var loopback = Optional.of(InetAddresses.forString("127.0.0.1"));
        try (var both = HealthServer.start(pod, loopback, operator, () -> "")) {
            int port = both.address().getPort();
            assertThat(debug("127.0.0.1", "127.0.0.1", port)).as("port-forward").isEqualTo(200);
            assertThat(debug("127.0.0.2", "127.0.0.2", port)).as("exec").isEqualTo(200);
            assertThat(debug("127.0.0.3", "127.0.0.2", port))
                    .as("another client")
                    .isEqualTo(403);
            assertThat(debug("127.0.0.6", "127.0.0.2", port))
                    .as("a service mesh")
                    .isEqualTo(403);
        }
    }

    @Test
    void onlyThePodsOwnAddressNeedsASecondOneForPortForward() throws Exception {
        assertThat(HealthServer.loopback(InetAddress.getByName("10.1.2.3")))
                .hasValueSatisfying(
                        address -> assertThat(address.isLoopbackAddress()).isTrue());
        assertThat(HealthServer.loopback(InetAddress.getByName("0.0.0.0"))).isEmpty();
        assertThat(HealthServer.loopback(InetAddress.getByName("127.0.0.2"))).isEmpty();
    }

    @Test
    void otherHttpServersOfTheProcessKeepTheirTimeLimits() {
        assertThat(System.getProperties())
                .doesNotContainKeys("sun.net.httpserver.maxReqTime", "sun.net.httpserver.maxRspTime");
    }

    @Test
    void headIsAnsweredWithoutABody() throws Exception {
        var response = ask("HEAD", "/healthz");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEmpty();
    }

    @Test
    void nothingElseIsServed() throws Exception {
        for (String path : new String[] {"/", "/healthz/", "/healthzz", "/metrics/x", "/debug"}) {
            assertThat(ask("GET", path).statusCode()).as(path).isEqualTo(404);
        }
        var response = ask("POST", "/healthz");
        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(response.headers().firstValue("Allow")).contains("GET, HEAD");
    }

    @Test
    void anAddressThatIsTakenIsNamed() {
        assertThatThrownBy(() -> HealthServer.start(server.address(), operator, () -> ""))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining(String.valueOf(server.address().getPort()));
    }
}
