package io.operatorlib;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.util.Locale;
import java.util.stream.Stream;

/** Evaluates the variable {@code NO_PROXY} for the clients of external systems, by the same rule as for the API server. */
public final class NoProxy {
    private NoProxy() {}

    /**
     * Tells whether a server is to be reached without the proxy. As in kubectl, {@code example.com} is that host and all below it,
     * and {@code .example.com} only those below it. No name is resolved.
     *
     * @param entries hosts, domains, addresses, CIDR ranges or {@code *}, with commas or spaces between them. All but ranges may
     *     have a port. Other entries match nothing, because programs that share the variable know other forms
     * @param host a name, or an address without brackets
     */
    public static boolean matches(String entries, String host, int port) {
        return Stream.of(entries.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .anyMatch(entry -> matchesEntry(entry, host.toLowerCase(Locale.ROOT), port));
    }

    private static boolean matchesEntry(String entry, String host, int port) {
        try {
            if (entry.contains("/")) {
                return isInRange(host, entry);
            }
            var parts = HostAndPort.fromString(entry);
            String name = parts.getHost().replaceFirst("^[*][.]", ".");
            if (parts.getPortOrDefault(port) != port || name.isEmpty() || name.equals(".")) {
                return false;
            }
            if (name.equals("*")) {
                return true;
            }
            if (InetAddresses.isInetAddress(host)) {
                return InetAddresses.forString(name).equals(InetAddresses.forString(host));
            }
            return name.startsWith(".") ? host.endsWith(name) : ("." + host).endsWith("." + name);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static boolean isInRange(String host, String cidr) {
        int slash = cidr.indexOf('/');
        byte[] network = InetAddresses.forString(cidr.substring(0, slash)).getAddress();
        byte[] address = InetAddresses.forString(host).getAddress();
        long free = (long) network.length * Byte.SIZE
                - Integer.toUnsignedLong(Integer.parseUnsignedInt(cidr.substring(slash + 1)));
        return network.length == address.length
                && new BigInteger(1, network).xor(new BigInteger(1, address)).bitLength() <= free;
    }
}
