package io.operatorlib.internal.kube.config;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/**
 * A connection with renewed credentials. Files are read again every minute, and after a 401. When a client certificate
 * or an authority has changed, all requests use new connections.
 */
final class KubeconfigConnection implements Connection {
    private final ClusterSettings settings;
    private final Optional<ProxyAddress> proxy;
    private final Supplier<OkHttpClient.Builder> clients;
    private final RenewableCredentials credentials;
    private volatile @Nullable Secured secured;

    private record Secured(TlsIdentity identity, OkHttpClient http) {}

    private record Granted(OkHttpClient http, Headers headers, Credentials used, RenewableCredentials all)
            implements Access {
        @Override
        public boolean renew(Duration atMost) throws InterruptedException {
            return all.replaceRefused(used, atMost);
        }

        /** Does not show the headers, because they contain secrets. */
        @Override
        public String toString() {
            return "Access" + headers.names();
        }
    }

    /** @param clients gives a builder with connections of its own at each call */
    KubeconfigConnection(
            ClusterSettings settings,
            Optional<ProxyAddress> proxy,
            Supplier<OkHttpClient.Builder> clients,
            InstantSource clock,
            Executor threads) {
        this.settings = settings;
        this.proxy = proxy;
        this.clients = clients;
        this.credentials =
                new RenewableCredentials(new CredentialSource(settings, clock, threads)::load, clock, threads);
    }

    @Override
    public HttpUrl server() {
        return settings.server();
    }

    @Override
    public Access access(Duration atMost) throws IOException, InterruptedException {
        Credentials now = credentials.current(atMost);
        return new Granted(client(now.identity()), headers(now), now, credentials);
    }

    private Headers headers(Credentials now) {
        var headers = settings.impersonation().newBuilder();
        if (!now.authorization().isEmpty()) {
            headers.addUnsafeNonAscii("Authorization", now.authorization()); // has no control characters
        }
        if (!settings.compressed()) {
            headers.add("Accept-Encoding", "identity");
        }
        return headers.build();
    }

    @SuppressWarnings(
            "ReferenceEquality") // the certificates are compared once for each reading of the files, not for each
    // request
    private OkHttpClient client(TlsIdentity identity) throws IOException {
        Secured now = secured;
        return now != null && now.identity() == identity ? now.http() : secure(identity);
    }

    private synchronized OkHttpClient secure(TlsIdentity identity) throws IOException {
        Secured now = secured;
        if (now != null && now.identity().equals(identity)) {
            secured = new Secured(identity, now.http());
            return now.http();
        }
        OkHttpClient.Builder client = clients.get();
        if (settings.server().isHttps()) {
            TlsClient.configure(client, settings, identity);
        }
        proxy.ifPresent(address -> address.configure(client));
        OkHttpClient http = client.build();
        secured = new Secured(identity, http);
        return http;
    }
}
