package io.operatorlib.etcd.internal.cluster.client;

import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.operatorlib.etcd.EtcdException;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A cache of gRPC channels, one for each member. A channel is opened when it is first needed, and closed after it
 * has been idle for a while.
 *
 * <p>When a member closes a connection (GOAWAY), the channel is shut down at once, together with its calls: a stopping etcd
 * waits a second for each connection that clients leave open, and grpc-java does not close them by itself.
 */
public final class EtcdChannels implements AutoCloseable {
    /** Enough for some hundred clusters. Beyond that, the least recently used channel is closed and opened again later. */
    private static final int MAX_CHANNELS = 1024;

    /** An idle channel closes its connection after this time, and connects again when it is used. */
    private static final int IDLE_SECONDS = 60;

    private final Map<Target, ManagedChannel> channels = new LinkedHashMap<>(16, 0.75f, true);
    private final UserTokens tokens = new UserTokens(MAX_CHANNELS, this::disconnect);

    /** The channel to a member. If its connection has failed, it reconnects now instead of after the back-off. */
    public Channel of(Target member) {
        var evicted = new ArrayList<ManagedChannel>();
        ManagedChannel channel;
        synchronized (channels) {
            channel = channels.computeIfAbsent(member, this::open);
            evict(evicted);
        }
        evicted.forEach(ManagedChannel::shutdown);
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
        return member.credentials().user().isEmpty() ? channel : tokens.addToken(channel, member);
    }

    /**
     * Gives up the connection to a member, after a request was lost on it; the next request opens a new one. After a
     * network failure, TCP would repeat what was lost only after a pause that grows to two minutes. A request that
     * only waited for a login was not lost.
     */
    public void abandon(Target member) {
        if (!tokens.isLoggingIn(member)) {
            disconnect(member);
        }
    }

    private void disconnect(Target member) {
        ManagedChannel channel;
        synchronized (channels) {
            channel = channels.remove(member);
        }
        if (channel != null) {
            channel.shutdownNow();
        }
    }

    private void evict(List<ManagedChannel> evicted) {
        var eldest = channels.values().iterator();
        for (int surplus = channels.size() - MAX_CHANNELS; surplus > 0; surplus--) {
            evicted.add(eldest.next());
            eldest.remove();
        }
    }

    private ManagedChannel open(Target member) {
        var address = URI.create(member.clientUrl());
        var builder = address.getScheme().equals("https")
                ? DirectClients.newChannel(address.getHost(), address.getPort(), certificates(member))
                        .overrideAuthority(member.host())
                : DirectClients.newChannel(address.getHost(), address.getPort(), InsecureChannelCredentials.create());
        var channel = builder.disableRetry()
                .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS)
                .build();
        follow(member, channel, channel.getState(false));
        return channel;
    }

    private static ChannelCredentials certificates(Target member) {
        try {
            return new ClientTls(member.credentials()).ofChannel();
        } catch (IOException e) {
            throw new EtcdException(
                    EtcdException.Reason.NO_ANSWER, "the certificates for etcd cannot be read: " + e.getMessage(), e);
        }
    }

    /** Watches a channel, to remove it when its connection ends. */
    private void follow(Target member, ManagedChannel channel, ConnectivityState state) {
        channel.notifyWhenStateChanged(state, () -> {
            var next = channel.getState(false);
            if (hasEnded(state, next)) {
                synchronized (channels) {
                    channels.remove(member, channel);
                }
                if (next != ConnectivityState.SHUTDOWN) {
                    tokens.forget(member); // the operator has not given it up, so the member may have restarted
                }
                channel.shutdownNow();
            } else if (next != ConnectivityState.SHUTDOWN) {
                follow(member, channel, next);
            }
        });
    }

    private static boolean hasEnded(ConnectivityState before, ConnectivityState now) {
        // GOAWAY can arrive with the handshake: CONNECTING to IDLE means that the channel was READY in between
        return before == ConnectivityState.READY
                || (before == ConnectivityState.CONNECTING && now == ConnectivityState.IDLE);
    }

    public int size() {
        synchronized (channels) {
            return channels.size();
        }
    }

    @Override
    public void close() {
        List<ManagedChannel> all;
        synchronized (channels) {
            all = List.copyOf(channels.values());
            channels.clear();
        }
        all.forEach(ManagedChannel::shutdownNow);
    }
}
