package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1ConfigMapVolumeSource;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1EnvVarSource;
import io.kubernetes.client.openapi.models.V1KeyToPath;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1SecretKeySelector;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Pods;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotEncryption;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.spec.StoreSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a container of the snapshot program reaches the place of the snapshots: its arguments, credentials and volumes.
 *
 * @param store either this or the volume is set
 * @param encryption null if the files are in plain text
 */
public record SnapshotAccess(
        @Nullable StoreSpec store,
        @Nullable SnapshotVolume volume,
        @Nullable SnapshotEncryption encryption) {
    static final String KEYS_OPTION = "--keys";
    static final String AGE_KEYS = "encryption-keys";

    private static final String VOLUME = "snapshots";
    private static final String MOUNT = "/snapshots";
    private static final String CREDENTIALS = "store-credentials";
    private static final String CREDENTIALS_MOUNT = "/etc/store-credentials";

    private static final String CA = "store-ca";
    private static final String CA_MOUNT = "/etc/store-ca";
    private static final String CA_FILE = "ca.crt";
    private static final String AGE_KEYS_MOUNT = "/etc/encryption-keys";
    private static final String USER = "etcd-user-secret";
    private static final String USER_MOUNT = "/etc/etcd-user-secret";

    /** Azure's webhook gives a token only to pods with this label. */
    private static final String AZURE_IDENTITY = "azure.workload.identity/use";

    /** Without a user and a password, which would be stored in the spec for all to read. */
    private static final Pattern PROXY =
            Pattern.compile("(http://)?([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?/?");

    private static final List<String> ENCRYPTIONS = List.of("AES256", "aws:kms", "aws:kms:dsse");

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

    private static final Pattern GLOBAL_HOST =
            Pattern.compile("s3[-.a-z0-9]*[.]amazonaws[.]com|storage[.]googleapis[.]com");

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
        return placeProblem(field).or(() -> Optional.ofNullable(encryption).flatMap(keys -> keys.problem(field)));
    }

    private Optional<String> placeProblem(String field) {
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
            return Optional.of(field + "store.type is missing: set it to S3, ABS, GCS or OSS");
        }
        return path().replaceFirst("/.*", "").isEmpty()
                ? Optional.of(
                        field + "store.path is missing: set it to the bucket, a slash and a prefix, such as backups/db")
                : problem(store, field + "store.");
    }

    private static Optional<String> problem(StoreSpec store, String field) {
        if (given(store.proxy()).filter(url -> !PROXY.matcher(url).matches()).isPresent()) {
            return Optional.of(
                    field + "proxy is no URL such as http://HOST:PORT: correct it. A user and a password belong"
                            + " into the Secret, as proxy-username and proxy-password");
        }
        var ca = store.ca();
        if (ca != null
                && given(ca.configMap()).isPresent()
                && given(ca.secret()).isPresent()) {
            return Optional.of(field + "ca has both configMap and secret: remove one of them");
        }
        var encryption = given(store.serverSideEncryption());
        boolean key = given(store.kmsKeyId()).isPresent();
        if ((encryption.isPresent() || key)
                && (store.type() == StoreSpec.Type.ABS || store.type() == StoreSpec.Type.GCS)) {
            return Optional.of(
                    field + "serverSideEncryption and " + field + "kmsKeyId apply only to S3: remove them, and"
                            + " set the default key of the bucket or container");
        }
        if (encryption.isPresent() && !ENCRYPTIONS.contains(encryption.get())) {
            return Optional.of(field + "serverSideEncryption is " + encryption.get() + ": choose one of "
                    + String.join(", ", ENCRYPTIONS));
        }
        return encryption
                .filter(name -> key && name.equals("AES256"))
                .map(_ -> field + "kmsKeyId does not apply to AES256: remove it, or set " + field
                        + "serverSideEncryption to aws:kms");
    }

    private static Optional<String> given(@Nullable String text) {
        return Optional.ofNullable(text).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** For the image of a release that reached Google Cloud Storage only with S3 requests, and knows no newer option. */
    public SnapshotAccess forEarlierRelease() {
        if (store == null || store.type() != StoreSpec.Type.GCS) {
            return this;
        }
        String endpoint = given(store.endpoint()).orElse(GOOGLE);
        return new SnapshotAccess(
                new StoreSpec(
                        StoreSpec.Type.S3,
                        store.path(),
                        store.secret(),
                        endpoint,
                        store.forcePathStyle(),
                        store.region(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null),
                volume,
                encryption);
    }

    private boolean is(StoreSpec.Type type) {
        return store != null && store.type() == type;
    }

    /** The labels that the pod needs. */
    public Map<String, String> podLabels() {
        return store != null && is(StoreSpec.Type.ABS) && Boolean.TRUE.equals(store.workloadIdentity())
                ? Map.of(AZURE_IDENTITY, "true")
                : Map.of();
    }

    /** The bucket, a slash, and the prefix. */
    private String path() {
        return store == null ? "" : store.plainPath();
    }

    /** The URL of the place. */
    public String url() {
        if (volume == null) {
            return (is(StoreSpec.Type.ABS) ? "azblob://" : is(StoreSpec.Type.GCS) ? "gs://" : "s3://") + path();
        }
        return "file://" + MOUNT + (volume.path() == null || volume.path().isEmpty() ? "" : "/" + volume.path());
    }

    /** The arguments besides the URL. */
    public List<String> options() {
        var options = new ArrayList<String>();
        if (encryption != null) {
            add(options, KEYS_OPTION, AGE_KEYS_MOUNT);
        }
        if (store == null) {
            return options;
        }
        boolean s3 = is(StoreSpec.Type.S3) || is(StoreSpec.Type.OSS);
        add(options, s3 ? "--s3-endpoint" : "--store-endpoint", endpoint(store));
        add(options, "--s3-region", store.region());
        add(options, "--s3-encryption", store.serverSideEncryption());
        add(options, "--s3-kms-key-id", store.kmsKeyId());
        add(options, "--proxy", store.proxy());
        add(options, "--no-proxy", store.noProxy());
        caVolume().ifPresent(_ -> add(options, "--store-ca", CA_MOUNT + "/" + CA_FILE));
        if (Boolean.TRUE.equals(store.forcePathStyle())) {
            options.add("--s3-path-style");
        }
        if (Boolean.TRUE.equals(store.workloadIdentity()) && !s3) {
            options.add("--workload-identity");
        }
        return options;
    }

    private static void add(List<String> options, String name, @Nullable String value) {
        given(value).ifPresent(text -> options.addAll(List.of(name, text)));
    }

    private static @Nullable String endpoint(StoreSpec store) {
        return store.type() == StoreSpec.Type.OSS
                ? OSS_HOST.matcher(given(store.endpoint()).orElse(OSS_DEFAULT)).replaceFirst("https://s3.$1")
                : store.endpoint();
    }

    /** The server of the store, as {@link #identifyServer} names it. */
    String server() {
        return store == null ? "" : identifyServer(endpoint(store));
    }

    /**
     * An endpoint without the parts in which two URLs of one server usually differ. It is empty for Amazon and Google, where the name of
     * a bucket is enough, and for a store without an endpoint.
     */
    static String identifyServer(@Nullable String endpoint) {
        String server = given(endpoint)
                .orElse("")
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^([a-z]+://)?([^/]*@)?", "")
                .replaceFirst("/*([?].*)?$", "")
                .replaceFirst("^([^/]*):(80|443)(?=/|$)", "$1")
                .replaceFirst("[.]svc[.]cluster[.]local(?=[:/]|$)", ".svc");
        return GLOBAL_HOST.matcher(server).matches() ? "" : server;
    }

    /** Optional, so that the program can tell what is missing. */
    private Optional<V1Volume> caVolume() {
        var ca = store == null ? null : store.ca();
        if (ca == null) {
            return Optional.empty();
        }
        var item = new V1KeyToPath().key(given(ca.key()).orElse(CA_FILE)).path(CA_FILE);
        return given(ca.configMap())
                .map(name -> new V1Volume()
                        .configMap(new V1ConfigMapVolumeSource()
                                .name(name)
                                .addItemsItem(item)
                                .optional(true)))
                .or(() -> given(ca.secret())
                        .or(() -> given(ca.key()).flatMap(_ -> given(secret())))
                        .map(name -> new V1Volume()
                                .secret(new V1SecretVolumeSource()
                                        .secretName(name)
                                        .addItemsItem(item)
                                        .optional(true))))
                .map(found -> found.name(CA));
    }

    /**
     * Gives a container the Secrets and the volume. A Secret has either keys or files, so each of them is optional: the
     * program tells which are missing.
     */
    public void mount(V1Container container) {
        if (volume != null) {
            container.addVolumeMountsItem(new V1VolumeMount().name(VOLUME).mountPath(MOUNT));
        }
        if (encryption != null) {
            container.addVolumeMountsItem(
                    new V1VolumeMount().name(AGE_KEYS).mountPath(AGE_KEYS_MOUNT).readOnly(true));
        }
        if (caVolume().isPresent()) {
            container.addVolumeMountsItem(
                    new V1VolumeMount().name(CA).mountPath(CA_MOUNT).readOnly(true));
        }
        String secret = secret();
        if (secret.isEmpty()) {
            return;
        }
        if (!is(StoreSpec.Type.ABS)) {
            new TreeMap<>(is(StoreSpec.Type.OSS) ? OSS_KEYS : KEYS)
                    .forEach((name, key) -> container.addEnvItem(variable(name, secret, key, true)));
            container
                    .addEnvItem(new V1EnvVar()
                            .name("AWS_SHARED_CREDENTIALS_FILE")
                            .value(CREDENTIALS_MOUNT + "/credentials"))
                    .addEnvItem(new V1EnvVar().name("AWS_CONFIG_FILE").value(CREDENTIALS_MOUNT + "/config"));
        }
        container
                .addEnvItem(new V1EnvVar().name("STORE_SECRET").value(escape(secret)))
                .addEnvItem(new V1EnvVar().name("STORE_SECRET_DIR").value(CREDENTIALS_MOUNT))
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

    /** Like {@link #addUser}, for a program that must see a change of the password. Variables change only with a restart. */
    static void mountUser(V1Container container, V1PodSpec pod, String secret) {
        container
                .addEnvItem(new V1EnvVar().name("USER_SECRET_DIR").value(USER_MOUNT))
                .addVolumeMountsItem(
                        new V1VolumeMount().name(USER).mountPath(USER_MOUNT).readOnly(true));
        pod.addVolumesItem(new V1Volume()
                .name(USER)
                .secret(new V1SecretVolumeSource()
                        .secretName(secret)
                        .addItemsItem(new V1KeyToPath().key("username").path("username"))
                        .addItemsItem(new V1KeyToPath().key("password").path("password"))));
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
        caVolume().ifPresent(volumes::add);
        if (volume != null) {
            volumes.add(Pods.claimVolume(VOLUME, volume.claimName()));
        }
        if (!secret().isEmpty()) {
            volumes.add(new V1Volume()
                    .name(CREDENTIALS)
                    .secret(new V1SecretVolumeSource().secretName(secret()).optional(true)));
        }
        if (encryption != null) {
            // optional, so that the program starts and reports that it has no key
            volumes.add(new V1Volume()
                    .name(AGE_KEYS)
                    .secret(new V1SecretVolumeSource()
                            .secretName(encryption.secret())
                            .optional(true)));
        }
        return volumes;
    }

    private String secret() {
        return store == null || store.secret() == null ? "" : store.secret();
    }

    /** Keeps the kubelet from replacing {@code $(NAME)} with the value of a variable, which may be a password. */
    static String escape(String text) {
        return text.replace("$", "$$");
    }

    static String unescape(String argument) {
        return argument.replace("$$", "$");
    }
}
