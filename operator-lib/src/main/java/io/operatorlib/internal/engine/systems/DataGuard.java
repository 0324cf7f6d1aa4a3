package io.operatorlib.internal.engine.systems;

import static io.operatorlib.internal.formats.DataRecords.LISTED;
import static io.operatorlib.internal.formats.DataRecords.PLANNED;

import com.google.common.base.Utf8;
import io.operatorlib.external.ExternalInternals;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.formats.DataRecords;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.steps.Step;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the objects of a kind that {@linkplain ExternalKind#holdsData holds data}, by the resource's {@link DataRecords}.
 *
 * <p><b>Flow.</b> no record → {@code planned}, before the creation → {@code listed}, once a listing shows the object without a reason to
 * wait → {@code planned}, before the deletion → no record, once pruning finds the object gone. The object's ID is stored with
 * {@code listed}, and counts only beside it. So a user who removes that one record accepts both a missing and a replaced object.
 *
 * <p><b>Guarantees.</b> A missing object with the record {@code listed} is not created, one with another ID gets no update, and an object without a record is not pruned.
 * An object that was missing at the end of a cleanup is not deleted with its resource.
 * Each record is stored before the write that it excuses, so neither a crash nor a revert leads to a refusal. No record skips a write.
 *
 * @param deletesAll whether the resource is deleted with all its objects, even unknown ones
 * @param owner the key by which the system lists the objects of the resource
 * @param remembered all values of the resource
 */
record DataGuard(
        ExternalKind<?> kind, boolean deletesAll, String owner, DataRecords format, Map<String, String> remembered) {
    /** Of the 256 KiB that the annotations of an object share, the rest stays free for users and their tools. */
    private static final int ROOM = 224 * 1024;

    private boolean keepsRecords() {
        return ExternalInternals.holdsData(kind) && !deletesAll;
    }

    /** Adds the record of the owner key, unless the resource has one. {@link ManagedKind} then makes no call with another key. */
    void recordOwner(Supplier<String> key, Map<String, @Nullable String> changes) {
        if (keepsRecords() && !remembered.containsKey(key.get())) {
            changes.put(key.get(), owner);
        }
    }

    /** Adds the record of a wanted object that does not exist, unless it has one. */
    void recordMissing(String name, Map<String, @Nullable String> changes) {
        if (keepsRecords() && !remembered.containsKey(format.keyOf(name))) {
            changes.put(format.keyOf(name), PLANNED);
        }
    }

    /** Adds the records of a wanted object that exists. One without a record is older than the records, and may have data while it waits. */
    void recordListed(String name, Object value, BooleanSupplier waits, Map<String, @Nullable String> changes) {
        if (!keepsRecords()) {
            return;
        }
        String stored = remembered.get(format.keyOf(name));
        String keyOfId = format.keyOfId(name);
        boolean isNew = stored == null || (!stored.equals(LISTED) && !waits.getAsBoolean());
        if (isNew) {
            changes.put(format.keyOf(name), LISTED);
        }
        if (isNew || (LISTED.equals(stored) && !remembered.containsKey(keyOfId))) {
            String id = findId(value).orElse(null);
            if (!Objects.equals(id, remembered.get(keyOfId))) {
                changes.put(keyOfId, id);
            }
        }
    }

    private Optional<String> findId(Object value) {
        return ExternalInternals.findId(kind, value).map(DataRecords::hashId);
    }

    private boolean mayHaveHadData(String name) {
        return ExternalInternals.holdsData(kind) && LISTED.equals(remembered.get(format.keyOf(name)));
    }

    /** Empty if a missing object may be created. */
    Optional<Step.RefuseExternal> refuseCreation(String name) {
        if (!mayHaveHadData(name)) {
            return Optional.empty();
        }
        return Optional.of(new Step.RefuseExternal(
                "the creation of the " + kind + " " + name,
                StepRefusedException.OBJECT_LOST,
                "it has existed, and may have had data: restore it with the owner key " + owner
                        + ", or remove the annotation " + Remembered.annotation(format.keyOf(name))
                        + " from this resource to get an empty one",
                /* prunes= */ false));
    }

    /** Tells whether a listed object has another ID than the one that the resource remembers. */
    boolean isReplaced(String name, Object value) {
        String stored = remembered.get(format.keyOfId(name));
        return stored != null
                && mayHaveHadData(name)
                && findId(value).filter(id -> !id.equals(stored)).isPresent();
    }

    Step.RefuseExternal refuseReplaced(String name) {
        return new Step.RefuseExternal(
                "the check of the " + kind + " " + name,
                StepRefusedException.OBJECT_LOST,
                "it has another ID, so it was deleted and created again, and its data may be lost. If you have restored it from a dump,"
                        + " or accept it as it is, remove the annotation " + Remembered.annotation(format.keyOf(name))
                        + " from this resource",
                /* prunes= */ false);
    }

    /** Adds the record of the objects that a cleanup could not back up, because the listing lacks them. */
    void recordMissed(Collection<String> listed, Map<String, @Nullable String> changes) {
        String missed = ExternalInternals.holdsData(kind) ? format.addMissed(remembered, listed) : "";
        if (!missed.isEmpty() && !missed.equals(remembered.get(format.keyOfMissed()))) {
            changes.put(format.keyOfMissed(), missed);
        }
    }

    boolean mayPrune(String name) {
        if (!ExternalInternals.holdsData(kind)) {
            return true;
        }
        return deletesAll ? !format.isMissed(remembered, name) : remembered.containsKey(format.keyOf(name));
    }

    /** @param names those that may not be pruned */
    Step.RefuseExternal refusePruning(List<String> names) {
        String why = deletesAll
                ? "it was missing when a cleanup of this resource ended, so it may have no last backup: save its data, and then delete it by hand,"
                        + " or remove the annotation " + Remembered.annotation(format.keyOfMissed())
                        + " from this resource"
                : "this resource has no record of it, so it may be newer than a restored resource: add it to the spec, or delete it by hand";
        return new Step.RefuseExternal(
                "the deletion of the " + kind + " " + names.get(0),
                StepRefusedException.OBJECT_UNKNOWN,
                why + (names.size() > 1 ? ". The same holds for " + (names.size() - 1) + " more" : ""),
                /* prunes= */ true);
    }

    /** The changes before these objects are pruned. They also drop the records of what is neither pruned nor wanted. */
    Map<String, @Nullable String> planPruning(Collection<String> pruned, Collection<String> wanted) {
        var changes = new TreeMap<String, @Nullable String>();
        var kept = new HashSet<String>();
        if (keepsRecords()) {
            Stream.concat(pruned.stream(), wanted.stream()).map(format::keyOf).forEach(kept::add);
            wanted.stream().map(format::keyOfId).forEach(kept::add);
            pruned.stream()
                    .map(format::keyOf)
                    .filter(key -> !PLANNED.equals(remembered.get(key)))
                    .forEach(key -> changes.put(key, PLANNED));
        }
        remembered.keySet().stream()
                .filter(key -> key.startsWith(format.prefix()) && !kept.contains(key))
                .forEach(key -> changes.put(key, null));
        return changes;
    }

    /** Empty if the resource has room for the records that it lacks. */
    static Optional<Step.RefuseExternal> refuseOverflow(Collection<String> keys, Map<String, String> annotations) {
        List<String> added = keys.stream()
                .filter(key -> key.startsWith(DataRecords.COMMON_PREFIX))
                .map(key -> Remembered.PREFIX + key)
                .filter(name -> !annotations.containsKey(name))
                .toList();
        if (added.isEmpty()) {
            return Optional.empty();
        }
        long used = annotations.entrySet().stream()
                .mapToLong(each -> each.getKey().length() + (long) Utf8.encodedLength(each.getValue()))
                .sum();
        long fitting = Math.max(0, ROOM - used) / (added.get(0).length() + PLANNED.length());
        if (added.size() <= fitting) {
            return Optional.empty();
        }
        return Optional.of(new Step.RefuseExternal(
                Step.RecordExternal.WORK,
                StepRefusedException.TOO_MANY_OBJECTS,
                added.size()
                        + " further objects hold data, but the annotations of this resource have room for the records of "
                        + fitting + ": spread the objects over several resources",
                /* prunes= */ false));
    }
}
