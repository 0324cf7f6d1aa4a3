package io.operatorlib.etcd.internal.cluster.spec;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/** A release of etcd 3, for example 3.6.18. */
public record EtcdRelease(int minor, int patch) implements Comparable<EtcdRelease> {
    /** As users write it and as members report it; what follows the three numbers, as in {@code 3.6.0-rc.1}, is ignored. */
    private static final Pattern TEXT = Pattern.compile("v?3\\.([0-9]{1,4})\\.([0-9]{1,6})([-+].*)?");

    /** Reads a release; empty if the text is none. */
    public static Optional<EtcdRelease> parse(String text) {
        var matcher = TEXT.matcher(text);
        return matcher.matches()
                ? Optional.of(new EtcdRelease(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }

    @Override
    public int compareTo(EtcdRelease other) {
        return Comparator.comparingInt(EtcdRelease::minor)
                .thenComparingInt(EtcdRelease::patch)
                .compare(this, other);
    }

    @Override
    public String toString() {
        return "3." + minor + "." + patch;
    }
}
