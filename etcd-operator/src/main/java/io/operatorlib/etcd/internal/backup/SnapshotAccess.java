package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1EnvVarSource;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1SecretKeySelector;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.spec.StoreSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a container of the snapshot program reaches the place of the snapshots: its arguments, credentials and volumes.
 *
 * @param store either this or the volume is set
 */
public record SnapshotAccess(
        @Nullable StoreSpec store, @Nullable SnapshotVolume volume) {
    private static final String VOLUME = "snapshots";
    private static final String MOUNT = "/snapshots";
    private static final String CREDENTIALS = "store-credentials";
    private static final String CREDENTIALS_MOUNT = "/etc/store-credentials";

    private static final String ACCESS_KEY = "AWS_ACCESS_KEY_ID";
    private static final String SECRET_KEY = "AWS_SECRET_ACCESS_KEY";

    /** The variables of the program, with their keys in the Secret. */
    private static final Map<String, String> KEYS =
            Map.of(ACCESS_KEY, ACCESS_KEY, SECRET_KEY, SECRET_KEY, "AWS_SESSION_TOKEN", "AWS_SESSION_TOKEN");

    /** The same for Alibaba Cloud, as manifests for the CoreOS operator have them. */
    private static final Map<String, String> OSS_KEYS =
            Map.of(ACCESS_KEY, "accessKeyID", SECRET_KEY, "accessKeySecret");

    /** The endpoint of Google Cloud Storage for S3 requests. */
    private static final String GOOGLE = "https://storage.googleapis.com";

    /** The region that the CoreOS operator took by default. */
    private static final String OSS_DEFAULT = "http://oss-cn-hangzhou.aliyuncs.com";

    /** Alibaba Cloud answers S3 requests at another name than its own. */
    private static final Pattern OSS_HOST = Pattern.compile("^(?:https?://)?(oss-[a-z0-9-]+[.]aliyuncs[.]com)/?$");

    /**
     * Why snapshots cannot be stored there, with what to write instead; empty if they can.
     *
     * @param field the field that contains the store and the volume, with a dot at its end
     */
    public Optional<String> problem(String field) {
        if (store == null && volume == null) {
            return Optional.of(field + "store and " + field + "volume are missing: set one of them");
        }
        if (store == null) {
            return Optional.empty();
        }
        if (volume != null) {
            return Optional.of(field + "store and " + field + "volume are both set: remove one of them");
        }
        if (store.type() == null) {
            return Optional.of(field + "store.type is missing: set it to S3");
        }
        if (store.type() == StoreSpec.Type.ABS) {
            return Optional.of(field + "store.type is ABS, and Azure Blob Storage does not take S3 requests: store the"
                    + " snapshots on a volume, with " + field + "volume: {claimName: NAME} instead of " + field
                    + "store; or run a gateway that takes S3 requests, and set " + field + "store.type to S3 and "
                    + field + "store.endpoint to its URL");
        }
        return path().replaceFirst("/.*", "").isEmpty()
                ? Optional.of(
                        field + "store.path is missing: set it to the bucket, a slash and a prefix, such as backups/db")
                : Optional.empty();
    }

    /** The bucket, a slash, and the prefix. */
    private String path() {
        String path = store == null || store.path() == null ? "" : store.path().strip();
        return path.replaceFirst("^s3://", "").replaceFirst("^/+", "").replaceFirst("/+$", "");
    }

    /** The URL of the place. */
    public String url() {
        if (volume == null) {
            return "s3://" + path();
        }
        return "file://" + MOUNT + (volume.path() == null || volume.path().isEmpty() ? "" : "/" + volume.path());
    }

    /** The arguments besides the URL. */
    public List<String> options() {
        var options = new ArrayList<String>();
        endpoint().ifPresent(url -> options.addAll(List.of("--s3-endpoint", url)));
        if (store != null && store.region() != null) {
            options.addAll(List.of("--s3-region", store.region()));
        }
        if (store != null && Boolean.TRUE.equals(store.forcePathStyle())) {
            options.add("--s3-path-style");
        }
        return options;
    }

    private Optional<String> endpoint() {
        if (store == null) {
            return Optional.empty();
        }
        var given = Optional.ofNullable(store.endpoint()).filter(url -> !url.isBlank());
        if (store.type() == StoreSpec.Type.GCS) {
            return given.or(() -> Optional.of(GOOGLE));
        }
        return store.type() == StoreSpec.Type.OSS
                ? Optional.of(OSS_HOST.matcher(given.orElse(OSS_DEFAULT)).replaceFirst("https://s3.$1"))
                : given;
    }

    /**
     * Gives a container the credentials and the volume. A Secret has either keys or files, so each of them is optional: the
     * program tells which are missing.
     */
    public void mount(V1Container container) {
        if (volume != null) {
            container.addVolumeMountsItem(new V1VolumeMount().name(VOLUME).mountPath(MOUNT));
        }
        String secret = secret();
        if (secret.isEmpty()) {
            return;
        }
        var keys = store != null && store.type() == StoreSpec.Type.OSS ? OSS_KEYS : KEYS;
        new TreeMap<>(keys).forEach((name, key) -> container.addEnvItem(variable(name, secret, key, true)));
        container
                .addEnvItem(new V1EnvVar().name("STORE_SECRET").value(BackupResources.literal(secret)))
                .addEnvItem(
                        new V1EnvVar().name("AWS_SHARED_CREDENTIALS_FILE").value(CREDENTIALS_MOUNT + "/credentials"))
                .addEnvItem(new V1EnvVar().name("AWS_CONFIG_FILE").value(CREDENTIALS_MOUNT + "/config"))
                .addVolumeMountsItem(new V1VolumeMount()
                        .name(CREDENTIALS)
                        .mountPath(CREDENTIALS_MOUNT)
                        .readOnly(true));
    }

    /** Gives a container the user for etcd that is in a Secret. */
    public static void addUser(V1Container container, String secret) {
        container
                .addEnvItem(variable("ETCDCTL_USER", secret, "username", false))
                .addEnvItem(variable("ETCDCTL_PASSWORD", secret, "password", false));
    }

    /** A variable whose value is in a Secret. */
    static V1EnvVar variable(String name, String secret, String key, boolean optional) {
        return new V1EnvVar()
                .name(name)
                .valueFrom(new V1EnvVarSource()
                        .secretKeyRef(
                                new V1SecretKeySelector().name(secret).key(key).optional(optional ? true : null)));
    }

    /** The volumes that {@link #mount} needs in the pod. */
    public List<V1Volume> volumes() {
        var volumes = new ArrayList<V1Volume>();
        if (volume != null) {
            volumes.add(new V1Volume()
                    .name(VOLUME)
                    .persistentVolumeClaim(new V1PersistentVolumeClaimVolumeSource().claimName(volume.claimName())));
        }
        if (!secret().isEmpty()) {
            volumes.add(new V1Volume()
                    .name(CREDENTIALS)
                    .secret(new V1SecretVolumeSource().secretName(secret()).optional(true)));
        }
        return volumes;
    }

    private String secret() {
        return store == null || store.secret() == null ? "" : store.secret();
    }
}
