package io.operatorlib.testing.apiserver.internal.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** A request and its reply. For one thread. */
public interface HttpExchange {
    HttpRequest request();

    /** The client certificate of the TLS handshake; its signature is not verified yet. */
    Optional<X509Certificate> clientCertificate();

    /** Sends a complete reply. */
    void reply(int status, String contentType, byte[] body) throws IOException;

    /** Adds a header to the reply, before it is sent. */
    void header(String name, String value);

    /**
     * Starts a reply of unknown length that ends when the stream is closed. Each flush sends the data at once.
     *
     * @throws IOException if the client has disconnected
     */
    OutputStream stream(int status, String contentType) throws IOException;

    /**
     * Switches the protocol: sends {@code 101 Switching Protocols} with the added headers. The connection is closed
     * after the exchange.
     *
     * @throws IOException if the client has gone
     */
    Wire upgrade() throws IOException;

    /**
     * Both directions of a connection. Two threads may read and write.
     */
    record Wire(InputStream in, OutputStream out) {}

    /** Whether the client has closed the connection; waits for a millisecond to find out. */
    boolean clientGone();
}
