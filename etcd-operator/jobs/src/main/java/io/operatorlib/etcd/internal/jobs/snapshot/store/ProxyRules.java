package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.NoProxy;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import okhttp3.HttpUrl;

/** Chooses the HTTP proxy for a URL, by the options or by {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}. */
final class ProxyRules {
    private final Map<String, HttpUrl> proxies = new HashMap<>();
    private final String exceptions;

    ProxyRules(StoreOptions options) {
        var secret = options.secret();
        for (String scheme : List.of("http", "https")) {
            Optional.ofNullable(options.proxy())
                    .or(() -> variable(secret, scheme + "_proxy"))
                    .ifPresent(url -> proxies.put(scheme, parse(url, secret)));
        }
        // in stored resources and their pod templates, ".example.com" includes the host example.com
        String declared = Objects.toString(options.noProxy(), "") + ","
                + variable(secret, "no_proxy").orElse("");
        exceptions = declared.replaceAll("(^|[,\\s])[*]?[.]", "$1");
    }

    private static Optional<String> variable(StoreSecret secret, String name) {
        return secret.variable(name.toUpperCase(Locale.ROOT)).or(() -> secret.variable(name));
    }

    private static HttpUrl parse(String text, StoreSecret secret) {
        var url = HttpUrl.parse(text.contains("://") ? text : "http://" + text);
        if (url == null || url.isHttps()) { // not quoted, because it may contain a password
            throw new SnapshotException(
                    Reason.BadArgument,
                    "the proxy is no URL such as http://HOST:PORT: correct store.proxy (--proxy), or HTTPS_PROXY and"
                            + " HTTP_PROXY");
        }
        return url.newBuilder()
                .username(secret.key("proxy-username").orElse(url.username()))
                .password(secret.key("proxy-password").orElse(url.password()))
                .build();
    }

    /** The proxy with its user and password; empty if the URL is reached directly. */
    Optional<HttpUrl> of(HttpUrl url) {
        return Optional.ofNullable(proxies.get(url.scheme()))
                .filter(_ -> !NoProxy.matches(exceptions, url.host(), url.port()));
    }
}
