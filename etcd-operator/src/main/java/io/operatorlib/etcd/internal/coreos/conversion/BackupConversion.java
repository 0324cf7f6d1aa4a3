package io.operatorlib.etcd.internal.coreos.conversion;

import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.BackupStatus;
import io.operatorlib.etcd.internal.restore.RestoreSpec;
import io.operatorlib.etcd.internal.restore.RestoreStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Converts backups and restores between {@code v1} and the CoreOS operator's {@code v1beta2}. Fields that {@code v1} lacks are
 * preserved. It never fails, whatever was stored without a schema.
 */
public final class BackupConversion {
    /** The CoreOS operator's version of backups, in its last and in its earlier form. */
    public static final Kind<?, ?> BACKUP_V1BETA2 = Kind.of(
            EtcdCluster.GROUP, "v1beta2", "EtcdBackup", BackupV1Beta2.Backup.class, BackupV1Beta2.BackupStatus.class);

    /** The CoreOS operator's version of restores, in its last and in its earlier form. */
    public static final Kind<?, ?> RESTORE_V1BETA2 = Kind.of(
            EtcdCluster.GROUP,
            "v1beta2",
            "EtcdRestore",
            BackupV1Beta2.Restore.class,
            BackupV1Beta2.RestoreStatus.class);

    /** The conversion of backups. */
    public static final Conversion<BackupSpec, BackupStatus> BACKUPS = Conversion.hub(BackupSpec.KIND)
            .untypedSpoke(BACKUP_V1BETA2, BackupConversion::backupToHub, BackupConversion::backupFromHub);

    /** The conversion of restores. */
    public static final Conversion<RestoreSpec, RestoreStatus> RESTORES = Conversion.hub(RestoreSpec.KIND)
            .untypedSpoke(RESTORE_V1BETA2, BackupConversion::restoreToHub, BackupConversion::restoreFromHub);

    /** The field of an object store in {@code v1beta2}, and the field of its Secret there. */
    private record Store(String type, String member, String secret) {}

    private static final List<Store> STORES = List.of(
            new Store("S3", "s3", "awsSecret"),
            new Store("ABS", "abs", "absSecret"),
            new Store("GCS", "gcs", "gcpSecret"),
            new Store("OSS", "oss", "ossSecret"));

    private static final String POLICY = "backupPolicy";
    private static final String INTERVAL = "backupIntervalInSecond";

    /** The kinds that {@link #toHub} converts. */
    public static final Set<String> KINDS = Set.of("EtcdBackup", "EtcdRestore");

    private BackupConversion() {}

    /** Converts an object of {@code v1beta2}, of one of these {@link #KINDS}, to {@code v1}. */
    public static Map<String, Object> toHub(Map<String, Object> old) {
        return "EtcdBackup".equals(old.get("kind")) ? backupToHub(old) : restoreToHub(old);
    }

    private static Map<String, Object> backupToHub(Map<String, Object> old) {
        return bodyToHub(old, spec -> {
            var hub = new LinkedHashMap<String, Object>();
            JsonTree.take(spec, "clusterName", String.class, name -> hub.put("cluster", name));
            if (spec.get("etcdEndpoints") instanceof List<?> all && all.stream().allMatch(String.class::isInstance)) {
                hub.put("endpoints", all);
            }
            JsonTree.take(spec, "clientTLSSecret", String.class, name -> hub.put("clientTlsSecret", name));
            storeToHub(spec, "storageType", hub);
            var policy = JsonTree.object(spec, POLICY);
            JsonTree.take(policy, "timeoutInSecond", Long.class, seconds -> hub.put("timeoutSeconds", seconds));
            JsonTree.take(policy, INTERVAL, Long.class, seconds -> {
                if (seconds > 0) {
                    JsonTree.put(hub, seconds, "schedule", "intervalSeconds");
                    JsonTree.take(policy, "maxBackups", Long.class, most -> {
                        if (most > 0) {
                            JsonTree.put(hub, most, "schedule", "keep");
                        }
                    });
                }
            });
            return hub;
        });
    }

    private static Map<String, Object> backupFromHub(Map<String, Object> hub) {
        return bodyFromHub(hub, "Reason", spec -> {
            var old = new LinkedHashMap<String, Object>();
            JsonTree.put(old, spec.get("cluster"), "clusterName");
            JsonTree.put(old, spec.get("endpoints"), "etcdEndpoints");
            JsonTree.put(old, spec.get("clientTlsSecret"), "clientTLSSecret");
            storeFromHub(spec, "storageType", old);
            JsonTree.put(old, spec.get("timeoutSeconds"), POLICY, "timeoutInSecond");
            JsonTree.put(old, JsonTree.at(spec, "schedule", "intervalSeconds"), POLICY, INTERVAL);
            JsonTree.put(old, JsonTree.at(spec, "schedule", "keep"), POLICY, "maxBackups");
            return old;
        });
    }

    private static Map<String, Object> restoreToHub(Map<String, Object> old) {
        var converted = bodyToHub(old, spec -> {
            var hub = new LinkedHashMap<String, Object>();
            if (JsonTree.at(spec, "etcdCluster", "name") instanceof String name) {
                hub.put("cluster", name);
            }
            storeToHub(spec, "backupStorageType", hub);
            return hub;
        });
        if (Boolean.TRUE.equals(JsonTree.at(old, "status", "succeeded"))) { // it must not be carried out again
            JsonTree.put(converted, "a snapshot that the CoreOS operator has restored", "status", "restored");
        }
        return converted;
    }

    private static Map<String, Object> restoreFromHub(Map<String, Object> hub) {
        return bodyFromHub(hub, "reason", spec -> {
            var old = new LinkedHashMap<String, Object>();
            JsonTree.put(old, spec.get("cluster"), "etcdCluster", "name");
            storeFromHub(spec, "backupStorageType", old);
            return old;
        });
    }

    private interface SpecConversion {
        Map<String, Object> of(Map<String, Object> spec);
    }

    private static Map<String, Object> bodyToHub(Map<String, Object> old, SpecConversion conversion) {
        var hub = new LinkedHashMap<>(old);
        hub.remove("status"); // from another operator: it does not describe what this one does
        hub.put("spec", conversion.of(JsonTree.object(old, "spec"))); // v1 requires a spec
        return hub;
    }

    private static Map<String, Object> bodyFromHub(
            Map<String, Object> hub, String errorField, SpecConversion conversion) {
        var old = new LinkedHashMap<>(hub);
        old.remove("status");
        if (hub.get("spec") instanceof Map<?, ?>) {
            old.put("spec", conversion.of(JsonTree.object(hub, "spec")));
        }
        if (hub.get("status") instanceof Map<?, ?>) {
            var status = JsonTree.object(hub, "status");
            boolean succeeded = ready(status, "status").filter("True"::equals).isPresent();
            JsonTree.put(old, succeeded, "status", "succeeded");
            if (!succeeded) {
                ready(status, "message").ifPresent(message -> JsonTree.put(old, message, "status", errorField));
            }
            JsonTree.put(old, JsonTree.at(status, "snapshot", "version"), "status", "etcdVersion");
            JsonTree.put(old, JsonTree.at(status, "snapshot", "revision"), "status", "etcdRevision");
            JsonTree.put(old, JsonTree.at(status, "snapshot", "takenAt"), "status", "lastSuccessDate");
        }
        return old;
    }

    /** A field of the condition {@code Ready}. */
    private static Optional<String> ready(Map<String, Object> status, String field) {
        return status.get("conditions") instanceof List<?> conditions
                ? conditions.stream()
                        .filter(condition -> condition instanceof Map<?, ?> map
                                && "Ready".equals(map.get("type"))
                                && map.get(field) instanceof String)
                        .map(condition -> String.valueOf(((Map<?, ?>) condition).get(field)))
                        .findFirst()
                : Optional.empty();
    }

    private static void storeToHub(Map<String, Object> old, String type, Map<String, Object> hub) {
        for (Store store : STORES) {
            if (store.type().equals(old.get(type))) {
                var place = JsonTree.object(old, store.member());
                JsonTree.put(hub, store.type(), "store", "type");
                text(place, "path", hub, "path");
                text(place, store.secret(), hub, "secret");
                text(place, "endpoint", hub, "endpoint");
                JsonTree.take(
                        place,
                        "forcePathStyle",
                        Boolean.class,
                        flag -> JsonTree.put(hub, flag, "store", "forcePathStyle"));
            }
        }
    }

    private static void text(Map<String, Object> place, String name, Map<String, Object> hub, String word) {
        JsonTree.take(place, name, String.class, value -> JsonTree.put(hub, value, "store", word));
    }

    private static void storeFromHub(Map<String, Object> hub, String type, Map<String, Object> old) {
        var known = JsonTree.object(hub, "store");
        for (Store store : STORES) {
            if (store.type().equals(known.get("type"))) {
                old.put(type, store.type());
                JsonTree.put(old, known.get("path"), store.member(), "path");
                JsonTree.put(old, known.get("secret"), store.member(), store.secret());
                JsonTree.put(old, known.get("endpoint"), store.member(), "endpoint");
                JsonTree.put(old, known.get("forcePathStyle"), store.member(), "forcePathStyle");
            }
        }
    }
}
