package io.operatorlib.internal.http;

import java.net.InetSocketAddress;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/** Receives the calls of an API server: a {@link WebhookServer}, or its replacement in a simulation. */
public interface WebhookListener extends AutoCloseable {
    /** The address that it listens on. */
    InetSocketAddress address();

    /** Uses this certificate for new connections. */
    void serve(PrivateKey privateKey, List<X509Certificate> chain);

    @Override
    void close();
}
