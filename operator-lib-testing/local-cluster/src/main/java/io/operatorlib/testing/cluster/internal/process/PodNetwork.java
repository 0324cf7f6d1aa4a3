package io.operatorlib.testing.cluster.internal.process;

import io.operatorlib.testing.cluster.kubelet.AddressPool;
import io.operatorlib.testing.cluster.kubelet.HostEntry;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Gives a pod the network that it would have on a real node, although all pods share the machine's.
 *
 * <ul>
 *   <li>{@code localhost} resolves to a loopback address that no other pod has.
 *   <li>In command lines and environment variables, the pod's address replaces {@code 0.0.0.0} and {@code [::]} before a
 *       port, so that several pods can listen on all addresses of the same port.
 *   <li>{@code kubectl port-forward} reaches what listens on {@code localhost} or on all addresses, and not what listens
 *       on the pod's address only.
 * </ul>
 *
 * <p><b>Limits.</b> {@code 127.0.0.1} is the machine's own address. A program that listens on all addresses without an
 * address in its arguments or variables occupies its port for all pods.
 */
final class PodNetwork {
    private static final Pattern ALL_ADDRESSES = Pattern.compile("(?<![\\w.:])(?:0\\.0\\.0\\.0|\\[::]):(\\d{1,5})\\b");

    private static final String LOCALHOST = "localhost";

    /** Distinguishes the loopback addresses of pods from their addresses, which have it unset. */
    private static final int LOOPBACK_BIT = 64;

    /** What the IPv6 addresses begin with at which pods have their loopback. */
    private static final String LOOPBACK_IPV6 = "fd00:10:245::";

    private final String address;
    private final String loopback;
    private final Set<Integer> portsOnAllAddresses = ConcurrentHashMap.newKeySet();

    PodNetwork(String address) {
        this.address = address;
        this.loopback = address.contains(":")
                ? address.replace(AddressPool.Range.IPV6, LOOPBACK_IPV6)
                : withLoopbackBit(address);
    }

    private static String withLoopbackBit(String address) {
        String[] bytes = address.split("\\.", -1);
        bytes[2] = String.valueOf(Integer.parseInt(bytes[2]) | LOOPBACK_BIT);
        return String.join(".", bytes);
    }

    /** An argument or a variable of a program in this pod. */
    String translated(String text) {
        return ALL_ADDRESSES.matcher(text).replaceAll(found -> {
            portsOnAllAddresses.add(Integer.valueOf(found.group(1)));
            return Prober.inUrl(address) + ":" + found.group(1);
        });
    }

    /** A line of this pod's hosts file. */
    HostEntry translated(HostEntry entry) {
        return entry.names().contains(LOCALHOST) ? new HostEntry(loopback, entry.names()) : entry;
    }

    /** Where a connection to a port of loopback ends, if it is made inside the pod. */
    InetSocketAddress inside(int port) {
        return new InetSocketAddress(portsOnAllAddresses.contains(port) ? address : loopback, port);
    }
}
