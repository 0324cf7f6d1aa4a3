package io.operatorlib.etcd.internal.snapshot;

/** The keys of the objects in a store: where snapshots and changes are, and what the ending of a name means. */
public final class ObjectKeys {
    /** Ends the name of a compressed file, before any {@link #AGE}. */
    public static final String GZIP = ".gz";

    /** Ends the name of an encrypted file. */
    public static final String AGE = ".age";

    /** Ends the name under which the data from before a restore is stored. No EtcdCluster has a dot in its name. */
    public static final String BEFORE_RESTORE = ".before-restore";

    private ObjectKeys() {}

    /** The name by which a user chooses a snapshot. It ends with {@code .db}, however the file is encoded. */
    public static String name(String key) {
        return stripSuffix(key.substring(key.lastIndexOf('/') + 1));
    }

    /** The folder that has a subfolder for each continuous backup. */
    public static String locateChanges(String cluster) {
        return cluster + "/changes";
    }

    /** The folder of one continuous backup's segments, for the cluster and the owner as they stand in a manifest. */
    public static String locateChanges(String cluster, String owner) {
        return locateChanges(cluster) + "/"
                + owner.substring(owner.indexOf('/') + 1).replaceAll("^[.]|[^-.a-zA-Z0-9]", "_");
    }

    /** The name of a file without the endings of its encoding. */
    public static String stripSuffix(String objectKey) {
        return strip(strip(objectKey, AGE), GZIP);
    }

    public static boolean isEncrypted(String objectKey) {
        return objectKey.endsWith(AGE);
    }

    public static boolean isCompressed(String objectKey) {
        return strip(objectKey, AGE).endsWith(GZIP);
    }

    private static String strip(String name, String ending) {
        return name.endsWith(ending) ? name.substring(0, name.length() - ending.length()) : name;
    }
}
