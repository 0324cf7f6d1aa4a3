package com.example.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import io.operatorlib.ResourceKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class HttpTenantsTest {
    @Test
    void aTenantIsCreatedReadAndRemoved() throws Exception {
        Map<String, byte[]> stored = new ConcurrentHashMap<>();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/default/id/tenants/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            byte[] body = switch (exchange.getRequestMethod()) {
                case "PUT" -> stored.merge(path, exchange.getRequestBody().readAllBytes(), (_, fresh) -> fresh);
                case "DELETE" -> stored.remove(path);
                default -> stored.get(path);
            };
            exchange.sendResponseHeaders(body == null ? 404 : 200, 0);
            exchange.getResponseBody().write(body == null ? new byte[0] : body);
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/{namespace}/{portal}";
            var tenants = new HttpTenants(HttpClient.newHttpClient(), url);
            var access = new Tenants.Access(new ResourceKey("default", "id"), "acme", "test");
            var put = new Tenants.Change.Put("Acme");
            var timeout = Duration.ofMinutes(1);

            tenants.change(access, put, timeout);
            assertThat(tenants.get(access).displayName()).isEqualTo("Acme");
            tenants.change(access, new Tenants.Change.Remove(), timeout);
            tenants.change(access, new Tenants.Change.Remove(), timeout);
            assertThat(tenants.get(access).displayName()).isNull();

            var withoutApi = new Tenants.Access(new ResourceKey("default", "other"), "acme", "test");
            assertThatIOException().isThrownBy(() -> tenants.change(withoutApi, put, timeout));
        } finally {
            server.stop(0);
        }
    }
}
