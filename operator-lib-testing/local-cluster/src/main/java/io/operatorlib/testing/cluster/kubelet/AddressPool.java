package io.operatorlib.testing.cluster.kubelet;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The addresses that pods get, one each, from their first sight to their end. An address that was given back is given
 * again as late as possible, so that a client with an old address does not reach another pod.
 */
public final class AddressPool {
    private final Range range;
    private final Map<String, String> byPod = new HashMap<>();
    private final Set<String> taken = new HashSet<>();
    private int next;

    public AddressPool(Range range) {
        this.range = range;
    }

    /** The pod's address; a new one where it has none. */
    public String of(String podUid) {
        String known = byPod.get(podUid);
        if (known != null) {
            return known;
        }
        for (int tries = 0; tries < range.size(); tries++) {
            String address = range.address(next);
            next = (next + 1) % range.size();
            if (!edge(address) && taken.add(address)) {
                byPod.put(podUid, address);
                return address;
            }
        }
        throw new ContainerException("FailedCreatePodSandBox", "the address pool " + range + " is used up");
    }

    /** Takes an address that a pod has had before; a pod that has it already keeps it. */
    void claim(String podUid, String address) {
        if (!byPod.containsKey(podUid) && taken.add(address)) {
            byPod.put(podUid, address);
        }
    }

    public void release(String podUid) {
        Optional.ofNullable(byPod.remove(podUid)).ifPresent(taken::remove);
    }

    // programs and people take these for a network's own and its broadcast address
    private static boolean edge(String address) {
        return address.endsWith(".0") || address.endsWith(".255") || address.endsWith("::");
    }

    /**
     * A range of IPv4 addresses, or of IPv6 addresses in {@value #IPV6}/96.
     *
     * @param base the last 32 bits of the first address
     * @param bits how many of the leading bits are common: up to 30 for IPv4, from 104 on for IPv6
     */
    public record Range(int base, int bits) {
        /** What all IPv6 addresses of pods begin with: a private network. */
        public static final String IPV6 = "fd00:10:244::";

        private static final int IPV6_PREFIX = 96;

        /** Fewer bits would leave no room, more than 30 no address but the edges. */
        public Range {
            int own = bits > IPV6_PREFIX ? bits - IPV6_PREFIX : bits;
            if (own < 8 || own > 30) {
                throw new IllegalArgumentException(
                        "a range of addresses has 8 to 30 leading bits, or 104 to 126 for IPv6, not " + bits);
            }
            base = base & -(1 << (32 - own));
        }

        /**
         * Reads {@code a.b.c.d/bits}, or {@code fd00:10:244::/bits}.
         *
         * @throws IllegalArgumentException if the text has another form
         */
        public static Range parse(String text) {
            if (text.matches(IPV6 + "/\\d{1,3}")) {
                return new Range(0, Integer.parseInt(text.substring(IPV6.length() + 1)));
            }
            List<String> parts = List.of(text.split("[./]", -1));
            if (parts.size() != 5 || parts.stream().anyMatch(part -> !part.matches("\\d{1,3}"))) {
                throw new IllegalArgumentException(
                        "a range of addresses is a.b.c.d/bits or " + IPV6 + "/bits, not " + text);
            }
            List<Integer> numbers = parts.stream().map(Integer::valueOf).toList();
            int base = numbers.subList(0, 4).stream().reduce(0, (sum, part) -> (sum << 8) | (part & 0xff));
            return new Range(base, numbers.get(4));
        }

        private boolean ipv6() {
            return bits > IPV6_PREFIX;
        }

        int size() {
            return 1 << (32 - (ipv6() ? bits - IPV6_PREFIX : bits));
        }

        String address(int index) {
            int address = base + index;
            if (ipv6()) {
                int high = address >>> 16;
                return IPV6
                        + (high == 0 ? "" : Integer.toHexString(high) + ":")
                        + (address == 0 ? "" : Integer.toHexString(address & 0xffff));
            }
            return Stream.of(24, 16, 8, 0)
                    .map(shift -> String.valueOf((address >>> shift) & 0xff))
                    .reduce((a, b) -> a + "." + b)
                    .orElseThrow();
        }

        @Override
        public String toString() {
            return address(0) + "/" + bits;
        }
    }
}
