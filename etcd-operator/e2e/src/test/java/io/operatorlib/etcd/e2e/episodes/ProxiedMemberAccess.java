package io.operatorlib.etcd.e2e.episodes;

import com.google.gson.JsonObject;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.testing.network.TcpProxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Connects the clients of one cluster to its members through a proxy that injects network faults. */
final class ProxiedMemberAccess implements MemberAccess, AutoCloseable {
    private final TcpProxy network;
    private final String clients;
    private final Map<String, String> urls = new HashMap<>();

    /** @param clients the clients' name in the proxy */
    ProxiedMemberAccess(TcpProxy network, String clients) {
        this.network = network;
        this.clients = clients;
    }

    /** The name in the proxy of the member in a pod, for its connections with clients. */
    String member(String pod) {
        return clients + "/" + pod;
    }

    String clients() {
        return clients;
    }

    @Override
    public synchronized Optional<String> clientUrl(JsonObject pod) {
        var meta = pod.getAsJsonObject("metadata");
        return DIRECT.clientUrl(pod)
                .map(direct -> urls.computeIfAbsent(
                        meta.get("uid").getAsString(),
                        _ -> open(meta.get("name").getAsString(), URI.create(direct))));
    }

    private String open(String pod, URI direct) {
        var address = network.open(
                clients,
                member(pod),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new InetSocketAddress(direct.getHost(), direct.getPort()));
        return "http://" + address.getHostString() + ":" + address.getPort();
    }

    @Override
    public synchronized void close() {
        network.forget(clients);
        urls.clear();
    }
}
