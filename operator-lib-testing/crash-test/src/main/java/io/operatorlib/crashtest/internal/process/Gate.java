package io.operatorlib.crashtest.internal.process;

import com.google.gson.JsonElement;
import io.operatorlib.crashtest.internal.isolation.Relay;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The port through which one start of an operator reaches the API server. Thread-safe.
 *
 * <p>After {@link #revoke} it keeps the port and refuses every connection, so that no later start gets the same address.
 */
final class Gate implements Closeable {
    private final List<SocketChannel> connections = new ArrayList<>();
    private final Relay relay;
    private final String kubeconfig;
    private boolean revoked;

    /** @param direct the kubeconfig of a server on the loopback interface */
    Gate(String direct) throws IOException {
        JsonElement config = YamlReader.KUBECTL.first(direct).orElseThrow();
        String url = Json.text(Json.objects(config, "clusters").get(0), "cluster", "server");
        URI server = URI.create(url);
        relay = new Relay(Relay.loopback(0), client -> connect(client, server.getPort()));
        kubeconfig = direct.replace(url, "https://" + server.getHost() + ":" + relay.port());
    }

    private synchronized SocketChannel connect(SocketChannel client, int port) throws IOException {
        if (revoked) {
            throw new IOException("the operator was killed");
        }
        var server = SocketChannel.open(Relay.loopback(port));
        connections.removeIf(each -> !each.isOpen());
        Collections.addAll(connections, server, client);
        return server;
    }

    String kubeconfig() {
        return kubeconfig;
    }

    /** No byte passes after this has returned. */
    synchronized void revoke() {
        revoked = true;
        for (SocketChannel connection : connections) {
            try {
                connection.close();
            } catch (IOException _) {
                // a channel is closed even then
            }
        }
    }

    synchronized boolean revoked() {
        return revoked;
    }

    @Override
    public void close() throws IOException {
        revoke();
        relay.close();
    }
}
