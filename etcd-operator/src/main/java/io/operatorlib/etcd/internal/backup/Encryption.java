package io.operatorlib.etcd.internal.backup;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Pods;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotEncryption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The encryption of a backup's files. {@link KeptEncryption} stores it as JSON, so the names of its components never change.
 *
 * @param secret that of {@code spec.encryption}; null without it
 * @param serverSide null if the store applies its default
 */
record Encryption(@Nullable String secret, @Nullable ServerSide serverSide) {
    static final Encryption NONE = new Encryption(null, null);

    /** Stands for {@link #NONE}, and is what users write. */
    static final String NONE_TEXT = "None";

    private static final Gson GSON = new Gson();

    /**
     * The fields {@code serverSideEncryption} and {@code kmsKeyId} of a store.
     *
     * @param bucket a hash of the endpoint and the bucket. Another bucket may have neither that mode nor that key
     */
    record ServerSide(
            String bucket, @Nullable String mode, @Nullable String kmsKeyId) {}

    /** What a spec states. */
    static Encryption of(BackupSpec spec) {
        var keys = spec.encryption();
        return new Encryption(keys == null ? null : keys.secret(), readServerSide(listArguments(spec)));
    }

    /** What the pod of a Job does. */
    static Encryption of(V1PodSpec pod) {
        var arguments = Pods.container(new V1Pod().spec(pod), BackupResources.CONTAINER)
                .map(V1Container::getArgs)
                .orElse(List.of())
                .stream()
                .map(SnapshotAccess::unescape)
                .toList();
        String secret = Objects.requireNonNullElse(pod.getVolumes(), List.<V1Volume>of()).stream()
                .filter(volume -> volume.getName().equals(SnapshotAccess.AGE_KEYS))
                .findFirst()
                .map(V1Volume::getSecret)
                .map(volume -> volume.getSecretName())
                .orElse(null);
        return new Encryption(secret, readServerSide(arguments));
    }

    private static List<String> listArguments(BackupSpec spec) {
        var arguments = new ArrayList<>(List.of("--target", spec.access().url()));
        arguments.addAll(spec.access().options());
        return arguments;
    }

    private static @Nullable ServerSide readServerSide(List<String> arguments) {
        String mode = findValue(arguments, "--s3-encryption");
        String key = findValue(arguments, "--s3-kms-key-id");
        return mode == null && key == null ? null : new ServerSide(identifyBucket(arguments), mode, key);
    }

    private static String identifyBucket(List<String> arguments) {
        String target = Objects.toString(findValue(arguments, "--target"), "");
        return BackupNames.hash(SnapshotAccess.identifyServer(findValue(arguments, "--s3-endpoint")) + " "
                + target.replaceFirst("(://[^/]*)/.*", "$1"));
    }

    private static @Nullable String findValue(List<String> arguments, String option) {
        int index = arguments.indexOf(option);
        return index < 0 || index + 1 == arguments.size() ? null : arguments.get(index + 1);
    }

    /** Empty if the text is none that {@link #format} returns. */
    static Optional<Encryption> parse(@Nullable String text) {
        try {
            return NONE_TEXT.equals(text)
                    ? Optional.of(NONE)
                    : Optional.ofNullable(GSON.fromJson(text, Encryption.class));
        } catch (JsonParseException _) {
            return Optional.empty();
        }
    }

    String format() {
        return equals(NONE) ? NONE_TEXT : GSON.toJson(this);
    }

    /** The spec with this encryption in the fields that it omits. */
    BackupSpec complete(BackupSpec spec) {
        var keys = spec.encryption() == null && secret != null ? new SnapshotEncryption(secret) : spec.encryption();
        var store = spec.store();
        var arguments = listArguments(spec);
        if (store != null
                && serverSide != null
                && readServerSide(arguments) == null
                && identifyBucket(arguments).equals(serverSide.bucket())) {
            store = store.withServerSideEncryption(serverSide.mode(), serverSide.kmsKeyId());
        }
        return spec.with(store, keys);
    }
}
