package io.operatorlib.internal.kube.config;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import okhttp3.OkHttpClient;

/**
 * The address of a proxy.
 *
 * @param url the address as the user has written it
 * @param socks whether it speaks SOCKS5, not HTTP
 * @param authorization the header {@code Proxy-Authorization}; empty for none
 */
record ProxyAddress(String url, boolean socks, String host, int port, String authorization) {
    private static final List<String> SCHEMES = List.of("http", "socks5", "socks5h");

    static ProxyAddress of(Fields cluster, String field) {
        try {
            return of(cluster.text(field));
        } catch (IllegalArgumentException e) {
            throw cluster.refused(field, String.valueOf(e.getMessage()));
        }
    }

    /** @throws IllegalArgumentException if it cannot be used; the message says why */
    static ProxyAddress of(String url) {
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("is not a URL", e); // the cause might show a password
        }
        String scheme = String.valueOf(uri.getScheme());
        if (!SCHEMES.contains(scheme) || uri.getHost() == null) {
            throw new IllegalArgumentException(
                    "has to begin with http:// or socks5://, and a host has to follow; other "
                            + "proxies are not supported");
        }
        boolean socks = !scheme.equals("http");
        String user = uri.getUserInfo();
        if (socks && user != null) {
            throw new IllegalArgumentException("a user name for a SOCKS proxy is not supported");
        }
        String host = uri.getHost().replaceAll("[\\[\\]]", "");
        int port = uri.getPort() >= 0 ? uri.getPort() : socks ? 1080 : 80;
        String authorization = user == null
                ? ""
                : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
        return new ProxyAddress(url, socks, host, port, authorization);
    }

    /** Sends the requests of a client through this proxy. */
    void configure(OkHttpClient.Builder client) {
        client.proxy(new Proxy(socks ? Proxy.Type.SOCKS : Proxy.Type.HTTP, new InetSocketAddress(host, port)));
        if (!authorization.isEmpty()) {
            client.proxyAuthenticator((_, response) -> response.request().header("Proxy-Authorization") != null
                    ? null // refused
                    : response.request()
                            .newBuilder()
                            .header("Proxy-Authorization", authorization)
                            .build());
        }
    }

    /** Does not show the password. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
