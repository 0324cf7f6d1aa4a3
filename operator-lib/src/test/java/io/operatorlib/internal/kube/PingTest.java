package io.operatorlib.internal.kube;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kubernetes.client.openapi.ApiClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiWatch;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PingTest {
    /** The default FlowSchema {@code probes} exempts only /healthz, /readyz and /livez. A ping must not wait for etcd either. */
    @Test
    @Timeout(60)
    void aPingPassesNoQueueOfTheApiServer() throws Exception {
        var pings = new LinkedBlockingQueue<String>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush(); // and the watch stays open
        });
        server.createContext("/", exchange -> {
            try (exchange) {
                pings.add(exchange.getRequestURI().toString());
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        var api = new ClientJavaKubeApi(new ApiClient()
                .setBasePath("http://127.0.0.1:" + server.getAddress().getPort()));
        try (ApiWatch watch = api.watch(ApiRequest.of(ApiRequest.Method.GET, "/api/v1/pods"))) {
            assertThat(watch.status()).isEqualTo(200);

            assertThat(pings.take()).isEqualTo("/livez?exclude=etcd");
        } finally {
            server.stop(0);
        }
    }
}
