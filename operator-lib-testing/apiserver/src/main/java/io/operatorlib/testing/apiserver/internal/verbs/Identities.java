package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** Generates the metadata of new objects: names, UIDs and times. */
final class Identities {
    private static final Set<String> WITHOUT_GENERATION = Set.of(
            "ConfigMap",
            "Secret",
            "ServiceAccount",
            "Namespace",
            "Node",
            "PersistentVolume",
            "PersistentVolumeClaim",
            "Service",
            "Endpoints",
            "Event",
            "ResourceQuota",
            "LimitRange",
            "ControllerRevision",
            "Lease",
            "StorageClass",
            "ComponentStatus",
            "ServiceCIDR",
            "IPAddress",
            "ResourceClaim",
            "ResourceClaimTemplate",
            "APIService",
            "ClusterTrustBundle",
            "PodCertificateRequest",
            "StorageVersionMigration",
            "CertificateSigningRequest",
            "RuntimeClass",
            "CSIDriver",
            "CSINode",
            "CSIStorageCapacity",
            "VolumeAttachment",
            "VolumeAttributesClass",
            "ClusterRole",
            "ClusterRoleBinding",
            "Role",
            "RoleBinding");

    /** The characters of Kubernetes' generated names: no vowels, and none that look alike. */
    private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";

    private static final int SUFFIX = 5;
    private static final int LONGEST_BASE = 63 - SUFFIX;

    private final Scheduler scheduler;
    private final Map<String, Integer> creations = new ConcurrentHashMap<>();
    volatile boolean derivesUids;

    Identities(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Sets a name generated from {@code generateName}. */
    JsonObject named(JsonObject object) {
        String base = Json.text(Meta.of(object), "generateName");
        return Meta.with(object, "name", base.substring(0, Math.min(base.length(), LONGEST_BASE)) + suffix());
    }

    private String suffix() {
        var suffix = new StringBuilder();
        for (int i = 0; i < SUFFIX; i++) {
            suffix.append(LETTERS.charAt(scheduler.random().nextInt(LETTERS.length())));
        }
        return suffix.toString();
    }

    /** Sets the initial metadata, whatever the client sent there. */
    JsonObject begin(ServedKind kind, JsonObject sent) {
        if (!Meta.resourceVersion(sent).isEmpty() && !Meta.resourceVersion(sent).equals("0")) {
            throw ApiError.unforeseen("resourceVersion should not be set on objects to be created");
        }
        JsonObject meta = JsonValues.shallow(Meta.of(sent));
        for (String name :
                new String[] {"resourceVersion", "selfLink", "deletionTimestamp", "deletionGracePeriodSeconds"}) {
            meta.remove(name);
        }
        meta.addProperty("uid", derivesUids ? deriveUid(kind, sent) : uid());
        meta.addProperty("creationTimestamp", now());
        if (countsGenerations(kind)) {
            meta.addProperty("generation", 1);
        }
        return JsonValues.with(sent, "metadata", meta);
    }

    private String deriveUid(ServedKind kind, JsonObject object) {
        String place = kind.resource() + "/" + Meta.namespace(object) + "/" + Meta.name(object);
        // a dry run or a refused creation must not count
        return UUID.nameUUIDFromBytes((place + "/" + creations.getOrDefault(place, 0)).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Notes that a new object is stored, so that the next one of its name gets another UID. */
    void countCreation(ServedKind kind, JsonObject object) {
        if (derivesUids) {
            creations.merge(kind.resource() + "/" + Meta.namespace(object) + "/" + Meta.name(object), 1, Integer::sum);
        }
    }

    /** A random UUID. */
    String uid() {
        RandomGenerator random = scheduler.random();
        long high = (random.nextLong() & ~0xf000L) | 0x4000L;
        long low = (random.nextLong() & ~(3L << 62)) | (1L << 63);
        return new UUID(high, low).toString();
    }

    /** The current time in the format of metadata. */
    String now() {
        return in(Duration.ZERO);
    }

    String in(Duration time) {
        return text(scheduler.now().plus(time));
    }

    static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static boolean countsGenerations(ServedKind kind) {
        return kind.custom() || !WITHOUT_GENERATION.contains(kind.kind());
    }
}
