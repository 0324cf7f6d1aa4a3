package testsupport;

import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/**
 * Loopback addresses for test servers with fixed ports. No other test gets the same ones, even in another build on this
 * machine: a bound socket reserves them until the JVM ends.
 */
public final class Loopback {
    /** The second byte. Local clusters use 128 to 192. */
    private static final int FIRST = 200;

    private static final int LAST = 249;

    /** Any port below the ephemeral range would do. */
    private static final int PORT = 10251;

    /** Referenced, because the garbage collector closes other sockets. */
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private Loopback() {}

    /** Reserves one address. */
    public static String host() {
        return network() + ".1";
    }

    /** Reserves a /24 network, and returns its three bytes, such as {@code 127.200.3}. */
    public static synchronized String network() {
        for (int second = FIRST; second <= LAST; second++) {
            for (int third = 0; third < 256; third++) {
                String network = "127." + second + "." + third;
                if (reserve(network)) {
                    return network;
                }
            }
        }
        throw new IllegalStateException(
                "no loopback address is free; these tests need all of 127.0.0.0/8, as on Linux");
    }

    private static boolean reserve(String network) {
        try {
            return RESERVATIONS.add(new DatagramSocket(new InetSocketAddress(network + ".254", PORT)));
        } catch (BindException _) {
            return false;
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }
}
