package testsupport;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for servers that a test starts later. The system would hand out a port from its ephemeral range, where any outgoing connection
 * can take it meanwhile. So these ports are below that range.
 */
public final class FreePorts {
    private static final int FIRST = 11_000;
    private static final int END = 18_000;

    /** Nearly all of the range is free, so more failures have another cause. */
    private static final int ATTEMPTS = 50;

    private FreePorts() {}

    /** A port on which nothing listens on the loopback address now. */
    public static int pick() throws IOException {
        for (int tried = 1; ; tried++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, END);
            try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException taken) {
                if (tried == ATTEMPTS) {
                    throw taken;
                }
            }
        }
    }
}
