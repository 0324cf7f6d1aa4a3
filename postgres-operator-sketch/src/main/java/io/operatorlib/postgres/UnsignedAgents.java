package io.operatorlib.postgres;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.agent.AgentConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks agents that have no token, one after the other. Clusters of 0.2.0 still run such agents, and the library's client accepts only
 * signed replies. {@link InstancePoller} decides from which pods an unsigned reply counts.
 */
record UnsignedAgents(int port) implements Asking {
    /** A healthy agent answers from memory. A slower one counts as silent. */
    private static final int PATIENCE_MILLIS = 1_000;

    /** A state has a few hundred bytes. */
    private static final int MOST_BYTES = 1 << 16;

    @Override
    public Instances ask(SortedMap<String, String> addresses, long revision) {
        var answers = new TreeMap<String, InstanceState>();
        addresses.forEach((name, address) -> ask(name, address, revision).ifPresent(state -> answers.put(name, state)));
        return new Instances(answers);
    }

    private Optional<InstanceState> ask(String name, String address, long revision) {
        String host = address.contains(":") ? "[" + address + "]" : address;
        var uri = URI.create("http://" + host + ":" + port + "/state?agent=" + name + "&revision=" + revision);
        try {
            var connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(PATIENCE_MILLIS);
            connection.setReadTimeout(PATIENCE_MILLIS);
            connection.setInstanceFollowRedirects(false);
            try (InputStream body = connection.getInputStream()) {
                String json = new String(body.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
                // a state is encoded like a configuration
                return Optional.of(
                        AgentConfig.read(new V1ConfigMap().data(Map.of("notice", json)), InstanceState.class));
            }
        } catch (IOException | RuntimeException silent) {
            return Optional.empty();
        }
    }
}
