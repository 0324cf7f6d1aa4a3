package io.operatorlib.testing.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;

/**
 * The address to which one program connects to reach another.
 *
 * @param listener the socket on which the proxy listens for it
 * @param target the address on which the other program listens
 */
record Route(String from, String to, ServerSocketChannel listener, InetSocketAddress target) {

    InetSocketAddress address() throws IOException {
        return (InetSocketAddress) listener.getLocalAddress();
    }

    boolean between(String one, String other) {
        return (from.equals(one) && to.equals(other)) || (from.equals(other) && to.equals(one));
    }

    boolean of(String party) {
        return from.equals(party) || to.equals(party);
    }

    @Override
    public String toString() {
        return from + " to " + to + " at " + target;
    }
}
