package io.operatorlib.crashtest.internal.install;

import com.google.common.io.Closer;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.cluster.TestCluster;
import io.operatorlib.crashtest.internal.isolation.Relay;
import io.operatorlib.crashtest.internal.process.OperatorPod;
import io.operatorlib.crashtest.internal.scenario.Installation;
import io.operatorlib.crashtest.internal.scenario.Webhook;
import io.operatorlib.internal.http.WebhookClient;
import io.operatorlib.internal.json.Json;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Leads the API server's calls of webhook Services to the operator. Thread-safe.
 *
 * <p><b>Guarantees.</b> Webhook configurations keep their Services, and TLS ends in the operator. So a certificate or a
 * configuration that the operator makes by itself works as in a cluster.
 */
public final class WebhookRoutes implements Closeable {
    /** The longest timeout that a webhook can have. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Pattern CONNECT = Pattern.compile("CONNECT ([\\d.]+):(\\d{1,5}) ");
    private static final int MAX_HEAD_BYTES = 4096;

    private final ClusterClient cluster;
    private final Installation installation;
    private final OperatorPod pod;
    private final WebhookClient client = new WebhookClient(TIMEOUT);
    private final Map<Integer, Relay> relays = new HashMap<>();
    private final Closer parts = Closer.create();

    public WebhookRoutes(TestCluster cluster, Installation installation, OperatorPod pod) throws IOException {
        this.cluster = cluster.client();
        this.installation = installation;
        this.pod = pod;
        if (installation.leadsWebhooks()) {
            parts.register(cluster.leadWebhooks(this::ask, this::tunnel));
        }
    }

    /** The operator's port for a webhook; empty if the operator does not serve it. */
    OptionalInt operatorPort(Webhook webhook) {
        if (!webhook.hasService()) {
            return OptionalInt.empty();
        }
        ResourceKey key = webhook.service();
        return installation.operatorPort(
                cluster.get("/api/v1/namespaces/" + key.namespace() + "/services/" + key.name()),
                webhook.servicePort());
    }

    /** A port of this machine that leads to the operator's. */
    synchronized int localPort(int operatorPort) throws IOException {
        Relay relay = relays.get(operatorPort);
        if (relay == null) {
            relay = parts.register(new Relay(Relay.loopback(0), _ -> pod.connect(operatorPort)));
            relays.put(operatorPort, relay);
        }
        return relay.port();
    }

    /** Makes a call for the built-in API server. */
    private String ask(JsonObject clientConfig, String review) throws IOException {
        var webhook = new Webhook(new JsonObject(), Json.with(new JsonObject(), "clientConfig", clientConfig));
        if (!webhook.hasService()) {
            String url = Json.text(clientConfig, "url");
            return client.post(url, URI.create(url).getHost(), webhook.authorities(), review);
        }
        int port = operatorPort(webhook)
                .orElseThrow(() -> new IOException("no program runs behind the Service " + webhook.service()));
        String url = "https://127.0.0.1:" + localPort(port) + Json.text(clientConfig, "service", "path");
        return client.post(url, webhook.host(), webhook.authorities(), review);
    }

    /** Answers a real API server's HTTP CONNECT to the cluster IP of a Service. */
    private SocketChannel tunnel(SocketChannel caller) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0 && head.length() < MAX_HEAD_BYTES) {
            head.append((char) Relay.read(caller, 1).get());
        }
        Matcher target = CONNECT.matcher(head);
        if (!target.lookingAt()) {
            throw new IOException("not a request for a tunnel");
        }
        SocketChannel server = pod.connect(portBehind(target.group(1), Integer.parseInt(target.group(2))));
        caller.write(StandardCharsets.US_ASCII.encode("HTTP/1.1 200 OK\r\n\r\n"));
        return server;
    }

    private int portBehind(String clusterIp, int port) throws IOException {
        return Json.objects(cluster.get("/api/v1/services"), "items").stream()
                .filter(service -> Json.text(service, "spec", "clusterIP").equals(clusterIp))
                .flatMapToInt(service -> installation.operatorPort(service, port).stream())
                .findFirst()
                .orElseThrow(() -> new IOException("no program runs behind " + clusterIp));
    }

    @Override
    public synchronized void close() throws IOException {
        parts.close();
    }
}
