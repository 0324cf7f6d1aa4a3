package io.operatorlib.etcd.internal.restore;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Condition;
import io.operatorlib.CustomObject;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.Resource;
import io.operatorlib.etcd.internal.backup.BackupResources;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.BackupStatus;
import io.operatorlib.etcd.internal.backup.KeptEncryption;
import io.operatorlib.etcd.internal.backup.SnapshotSource;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotEncryption;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotPod;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Resolves {@code spec.backup} of an EtcdRestore. The result is stored in the {@link RestoreRequest}, so neither the restore nor its
 * undo needs the EtcdBackup afterwards.
 */
final class NamedBackup {
    /**
     * The fields of a backup's pod that give access to the store. The pod of a restore becomes a member, so its node, its user and its
     * lifetime must be those of a member.
     */
    private static final Set<String> OF_POD =
            Set.of("volumes", "initContainers", "hostAliases", "dnsConfig", "automountServiceAccountToken");

    private static final Set<String> OF_CONTAINER = Set.of("env", "envFrom", "volumeMounts", "resources");

    private NamedBackup() {}

    /** Tells whether a restore names this backup, or may need its keys. Such a backup holds the restore while it is undecodable. */
    static boolean concerns(Resource<RestoreSpec, ?> restore, BackupSpec spec, Meta backup) {
        var own = restore.spec();
        return backup.namespace().equals(restore.meta().namespace())
                && (backup.name().equals(own.backup())
                        || (needsUndoKeys(own)
                                && KeptEncryption.complete(spec, backup).encryption() != null
                                && SnapshotSource.name(spec, backup).equals(own.cluster())));
    }

    private static boolean needsUndoKeys(RestoreSpec spec) {
        return spec.encryption() == null && spec.isUndoable() && spec.member() == null && !spec.isFromBestVolume();
    }

    /** The keys of an encrypted backup of the cluster, whose data an undo snapshot must not store in plain text. */
    static Optional<SnapshotEncryption> findUndoKeys(Observed<RestoreSpec, ?> seen) {
        return !needsUndoKeys(seen.spec())
                ? Optional.empty()
                : seen.watched(BackupSpec.KIND).stream()
                        .flatMap(backup -> Stream.ofNullable(readSpec(backup).encryption()))
                        .filter(keys -> keys.problem("").isEmpty())
                        .min(Comparator.comparing(SnapshotEncryption::secret));
    }

    /** Empty if the spec names no EtcdBackup, or one that does not exist. */
    static Optional<RestoreSource> findSource(Observed<RestoreSpec, ?> seen) {
        var own = seen.spec();
        return own.backup() == null
                ? Optional.empty()
                : seen.watched(BackupSpec.KIND).stream()
                        .filter(backup -> Objects.equals(
                                own.backup(), backup.getMetadata().getName()))
                        .findFirst()
                        .map(backup -> new RestoreSource(
                                readSpec(backup).store(),
                                backup.spec().volume(),
                                own.snapshotOf() == null
                                        ? SnapshotSource.name(backup.spec(), Ownership.meta(backup.getMetadata()))
                                        : own.snapshotOf(),
                                own.snapshot(),
                                own.file(),
                                own.serviceAccountName() == null
                                        ? backup.spec().serviceAccountName()
                                        : own.serviceAccountName(),
                                null,
                                own.pod() == null ? adapt(backup.spec().ownPod()) : own.pod(),
                                null,
                                own.encryption() == null ? readSpec(backup).encryption() : own.encryption(),
                                own.to()));
    }

    private static BackupSpec readSpec(CustomObject<BackupSpec, BackupStatus> backup) {
        return KeptEncryption.complete(backup.spec(), Ownership.meta(backup.getMetadata()));
    }

    /** Why the EtcdBackup cannot be used; empty if it can, or if the spec names none. */
    static Optional<Condition> findObstacle(Observed<RestoreSpec, ?> seen) {
        String name = seen.spec().backup();
        var found = findSource(seen);
        if (name != null && found.isEmpty()) {
            return Optional.of(
                    Condition.ready(
                            false,
                            "BackupMissing",
                            "there is no EtcdBackup " + name + " in the namespace "
                                    + seen.meta().namespace()
                                    + ": correct spec.backup, or replace it with the store or the volume that has the snapshots"));
        }
        return found.flatMap(source -> SeedRestore.problem("spec.", source)
                        .or(() -> SeedRestore.podProblem("spec.", source)
                                .map(why -> why + ". Set spec.pod of the EtcdRestore to use other settings")))
                .map(why -> Condition.ready(false, "SpecInvalid", "the EtcdBackup " + name + ": " + why));
    }

    private static SnapshotPod adapt(SnapshotPod pod) {
        var template = pod.template();
        return new SnapshotPod(
                pod.labels(),
                pod.annotations(),
                pod.imagePullSecrets(),
                null,
                pod.resources(),
                template == null || !template.problems().isEmpty() ? template : adaptTemplate(template));
    }

    /** The settings of a backup's container go to the two containers of a restore that use the store. */
    private static PartialPodTemplate adaptTemplate(PartialPodTemplate template) {
        if (!(JsonParser.parseString(template.toString()) instanceof JsonObject root)
                || !(root.get("spec") instanceof JsonObject spec)) {
            return PartialPodTemplate.EMPTY;
        }
        var steps = spec.get("initContainers") instanceof JsonArray given ? given : new JsonArray();
        var containers = spec.get("containers") instanceof JsonArray given ? given : new JsonArray();
        for (var container : containers) {
            if (container instanceof JsonObject program
                    && new JsonPrimitive(BackupResources.CONTAINER).equals(program.get("name"))) {
                program.keySet().retainAll(OF_CONTAINER);
                for (String name : List.of(InitialData.FETCH, InitialData.FINISH)) {
                    program.addProperty("name", name);
                    steps.add(program.deepCopy());
                }
            }
        }
        spec.add("initContainers", steps);
        spec.keySet().retainAll(OF_POD);
        return new Gson().fromJson(root, PartialPodTemplate.class);
    }
}
