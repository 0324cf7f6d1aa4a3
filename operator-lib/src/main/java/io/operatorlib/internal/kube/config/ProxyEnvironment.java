package io.operatorlib.internal.kube.config;

import io.operatorlib.NoProxy;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import okhttp3.HttpUrl;

/** The proxy that {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY} choose, as programs in Go read them. */
record ProxyEnvironment(Map<String, String> variables) {
    /** The proxy for a server; empty for a direct connection. Loopback addresses are always reached directly. */
    Optional<ProxyAddress> proxy(HttpUrl server) {
        String url = variable(server.isHttps() ? "HTTPS_PROXY" : "HTTP_PROXY");
        if (url.isEmpty() || isDirect(server)) {
            return Optional.empty();
        }
        try {
            return Optional.of(ProxyAddress.of(url.contains("://") ? url : "http://" + url));
        } catch (IllegalArgumentException e) {
            String name = server.isHttps() ? "HTTPS_PROXY" : "HTTP_PROXY";
            throw new IllegalStateException("the environment variable " + name + " " + e.getMessage(), e);
        }
    }

    private String variable(String name) {
        String upper = variables.getOrDefault(name, "");
        return upper.isEmpty() ? variables.getOrDefault(name.toLowerCase(Locale.ROOT), "") : upper;
    }

    private boolean isDirect(HttpUrl server) {
        return server.host().equals("localhost")
                || NoProxy.matches("127.0.0.0/8,::1," + variable("NO_PROXY"), server.host(), server.port());
    }
}
