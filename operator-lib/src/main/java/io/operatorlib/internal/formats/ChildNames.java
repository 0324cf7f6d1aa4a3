package io.operatorlib.internal.formats;

/**
 * Makes names valid that are derived from the name of a resource. A valid name stays as it is, and any other becomes its beginning and a hash.
 * Objects are stored under these names, so they must be the same in every release.
 */
public final class ChildNames {
    /** Of most kinds. */
    public static final int LONGEST = 253;

    /** Of a DNS label, such as the name of a Service, and of the value of a label. */
    public static final int LONGEST_LABEL = 63;

    /** Of a CronJob or a StatefulSet. Kubernetes adds eleven characters, and puts the result into a label. */
    public static final int LONGEST_PREFIX = 52;

    private ChildNames() {}

    /** For a name that may contain dots. */
    public static String shorten(String name, int longest) {
        return name.length() <= longest ? name : Remembered.hashed(name, name, longest);
    }

    /** For a name that becomes a part of a host name, and so must not contain a dot. */
    public static String toDnsLabel(String name, int longest) {
        return name.contains(".") ? Remembered.hashed(name.replace('.', '-'), name, longest) : shorten(name, longest);
    }
}
