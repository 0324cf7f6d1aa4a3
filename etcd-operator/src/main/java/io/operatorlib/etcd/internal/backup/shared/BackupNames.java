package io.operatorlib.etcd.internal.backup.shared;

import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.etcd.EtcdCluster;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The names, labels and annotations of the objects of a backup. They are stored in users' clusters, so they never change. */
public final class BackupNames {
    public static final String APP = "app";

    /** The value of the label {@link #APP} of all objects of backups. */
    public static final String BACKUPS = "etcd-backup";

    /** The name of the EtcdBackup, on Jobs and their pods. It may be too long for a label. */
    public static final String BACKUP = EtcdCluster.GROUP + "/backup";

    /** The UID of the EtcdBackup, which tells its Jobs from those of an earlier one with the same name. */
    public static final String BACKUP_UID = EtcdCluster.GROUP + "/backup-uid";

    /** On a Job whose pod never runs: it shows whether such pods are admitted. Also the name of its scheduling gate. */
    public static final String TRIAL = EtcdCluster.GROUP + "/trial";

    /** On Jobs that take the snapshot of a {@code SnapshotRequest}. */
    public static final String REQUESTED = EtcdCluster.GROUP + "/requested";

    /** The limit of a CronJob, which appends eleven characters to the names of its Jobs. */
    private static final int LONGEST = 52;

    private static final int HASH = 8;

    private BackupNames() {}

    public static Map<String, String> labels() {
        return Map.of(APP, BACKUPS);
    }

    public static Map<String, String> annotations(Meta backup) {
        return Map.of(BACKUP, backup.name(), BACKUP_UID, backup.uid());
    }

    /** The backup to which a Job or a pod belongs, by its annotations. */
    public static Set<ResourceKey> backup(String namespace, Map<String, String> annotations) {
        String name = annotations.get(BACKUP);
        return name == null ? Set.of() : Set.of(new ResourceKey(namespace, name));
    }

    /** The name of the CronJob, the ServiceAccount and the ConfigMap of a backup. */
    public static String common(Meta backup) {
        return shorten(backup.name(), "-backup");
    }

    /** The name of the ConfigMap with the EtcdCluster, if the backup is encrypted. */
    public static String clusterCopy(Meta backup) {
        return shorten(backup.name(), "-backup-cluster");
    }

    /** The name of the Deployment of a continuous backup, and of the ConfigMap that owns it. */
    public static String uploader(Meta backup) {
        return shorten(backup.name(), "-uploader");
    }

    /** The name of the Job for a spec: another spec gives another Job. */
    public static String job(Meta backup, String spec) {
        return shorten(backup.name(), "-" + hash(spec));
    }

    /** Pods are named after Jobs, and their host names have neither dots nor more than 63 characters. */
    private static String shorten(String name, String suffix) {
        String plain = name.replace('.', '-');
        if (plain.equals(name) && name.length() + suffix.length() <= LONGEST) {
            return name + suffix;
        }
        int room = LONGEST - suffix.length() - HASH - 1;
        String start = plain.substring(0, Math.min(room, plain.length())).replaceFirst("-+$", "");
        return start + "-" + hash(name) + suffix;
    }

    /** Eight hexadecimal digits. */
    public static String hash(String text) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest).substring(0, HASH);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    public static Map<String, String> map(@Nullable Map<String, String> map) {
        return map == null ? Map.of() : map;
    }
}
