package io.operatorlib.testing.cluster;

import io.operatorlib.testing.cluster.kubelet.AddressPool;
import io.operatorlib.testing.internal.local.NoIsolationException;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * A range of loopback addresses that no other local cluster of this machine uses: taken by listening on one address of
 * it, and given back when this program ends, however it ends.
 */
final class LoopbackRange implements AutoCloseable {
    /** The ranges are 127.128.0.0/16 to 127.191.0.0/16, because other programs tend to use low addresses. */
    private static final int FIRST = 128;

    private static final int LAST = 191;

    /** Where the range's owner listens: the kubelet's port on a real node. */
    private static final int PORT = 10250;

    private final AddressPool.Range pods;
    private final AddressPool.Range proxies;
    private final Closeable taken;

    private LoopbackRange(String prefix, Closeable taken) {
        // the addresses from x.64.0 on are those of localhost in the pods
        this.pods = AddressPool.Range.parse(prefix + ".0.0/18");
        this.proxies = AddressPool.Range.parse(prefix + ".128.0/18");
        this.taken = taken;
    }

    /** The range of all clusters whose pods listen nowhere. It needs no socket. */
    static LoopbackRange shared() {
        return new LoopbackRange("127." + (LAST + 1), () -> {});
    }

    /**
     * Takes the first free range.
     *
     * @throws NoIsolationException if the machine does not have these addresses
     * @throws IllegalStateException if all are in use
     */
    static LoopbackRange take() {
        for (int second = FIRST; second <= LAST; second++) {
            String prefix = "127." + second;
            try {
                var socket = new ServerSocket();
                try {
                    socket.bind(new InetSocketAddress(InetAddress.getByName(prefix + ".255.254"), PORT));
                    return new LoopbackRange(prefix, socket);
                } catch (IOException _) {
                    socket.close();
                }
            } catch (IOException e) {
                throw new IllegalStateException("no socket to be had", e);
            }
        }
        try (var anyPort = new ServerSocket()) {
            anyPort.bind(new InetSocketAddress("127." + FIRST + ".255.254", 0));
        } catch (IOException _) {
            throw new NoIsolationException("its loopback interface does not have all addresses of 127.0.0.0/8");
        }
        throw new IllegalStateException("64 local clusters run on this machine, which is all that it has room for");
    }

    AddressPool.Range pods() {
        return pods;
    }

    /** For what is put in between pods. */
    AddressPool.Range proxies() {
        return proxies;
    }

    @Override
    public void close() {
        try {
            taken.close();
        } catch (IOException e) {
            throw new IllegalStateException("a socket cannot be closed", e);
        }
    }
}
