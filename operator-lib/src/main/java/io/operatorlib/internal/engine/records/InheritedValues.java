package io.operatorlib.internal.engine.records;

import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.formats.ClaimsOfRecord;
import io.operatorlib.internal.formats.DataRecords;
import io.operatorlib.internal.formats.OwnerRecord;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.pods.JobRun;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Decides on remembered values that were written for another resource. An export carries them in its annotations, and so does a backup.
 *
 * <p><b>Flow.</b> Under another name they never count: see {@link RememberedValues}. Under the same name they count after a restore,
 * which shows in the managed fields or in the children. Otherwise the user is asked, because both mistakes lose data: with the values a
 * migration is skipped on an empty volume, and without them an import runs over restored data.
 */
public record InheritedValues(Memory memory, ReconcileAttempt attempt, Snapshot<?, ?> from) {

    /** Tells the user that a copy under another name starts without the values of its original. */
    public void warnOfCopy() {
        RememberedValues.findOriginal(from.object())
                .ifPresent(original -> attempt.warn(
                        "CopiedResource",
                        "the annotations " + Remembered.PREFIX + "* belong to " + original
                                + ", so this resource does not use them. To move them to a new name, create the resource without the annotation "
                                + RememberedValues.HEADER));
    }

    /**
     * Makes the values the resource's own, or discards them.
     *
     * @param keptKeys those of the values that hold with or without the data, as the author has declared
     * @param childrenRestored tells whether children have arrived with the resource
     * @return false for a resource that was deleted before that was decided. No plan has run for it, and its cleanup would destroy what
     *     belongs to the original
     * @throws StepRefusedException if the user has to decide
     */
    public boolean settle(Set<String> keptKeys, BooleanSupplier childrenRestored) {
        if (readAnnotation(RememberedValues.HEADER).isEmpty()
                && RememberedValues.storedCopy(from.object()).isEmpty()) {
            return true;
        }
        RememberedValues known = RememberedValues.of(from.object());
        String uid = from.meta().uid();
        boolean moved = !known.writtenFor().equals(from.key());
        boolean own = known.uid().isEmpty()
                ? !moved && !RememberedValues.hasLostCopy(from.object())
                : known.uid().equals(uid);
        if (own || known.values().isEmpty()) {
            return true;
        }
        if (readAnnotation(RememberedValues.DISCARD).equals(uid)) {
            memory.forget(attempt, known.values().keySet(), from);
            throw new StaleObservationException("the values of the original were discarded");
        }
        Set<String> onClaims = findKeysOnClaims(known.values());
        if (isConfirmed(moved)
                || known.values().entrySet().stream()
                        .filter(each -> !DataRecords.isRecord(each.getKey(), each.getValue())) // they name their owner
                        .map(Map.Entry::getKey)
                        .filter(key -> !OwnerRecord.isKey(key))
                        .allMatch(key ->
                                keptKeys.contains(key) || onClaims.contains(key) || (!moved && isCheckedAnyway(key)))
                || childrenRestored.getAsBoolean()
                || memory.hasRestoredManagers(from)) {
            memory.adopt(attempt, from);
            return true;
        }
        if (from.meta().deleting()) {
            attempt.warn(
                    "CleanupSkipped",
                    "the resource has the remembered values of another one and was never reconciled, so nothing is cleaned up");
            return false;
        }
        throw new StepRefusedException(
                moved ? StepRefusedException.MOVED : StepRefusedException.RECREATED,
                "the annotations of this resource were written for "
                        + (moved
                                ? "the resource in the namespace "
                                        + known.writtenFor().namespace()
                                : "an earlier resource of this name")
                        + ". If you have also restored its data, annotate this resource with " + RememberedValues.KEEP
                        + "=" + uid
                        + ". To start afresh, annotate it with " + RememberedValues.DISCARD + "=" + uid
                        + ". The annotations say: "
                        + String.join("; ", RecordTexts.describe(known)));
    }

    /** The records that count only for certain claims, with the values that belong to them. */
    private static Set<String> findKeysOnClaims(Map<String, String> values) {
        var keys = new HashSet<String>();
        values.forEach((key, _) -> {
            if (ClaimsOfRecord.find(key, other -> Optional.ofNullable(values.get(other)))
                    .isPresent()) {
                keys.addAll(List.of(key, ClaimsOfRecord.keyOf(key)));
            }
        });
        values.forEach((key, value) -> {
            if (!keys.isEmpty() && Remembered.isAboutChild(key) && value.startsWith("Job/")) {
                keys.add(key); // it only lets pruning find the record
            }
        });
        return keys;
    }

    private boolean isConfirmed(boolean moved) {
        return readAnnotation(RememberedValues.KEEP).equals(from.meta().uid())
                || (moved
                        && readAnnotation(RememberedValues.RESTORED_INTO)
                                .equals(from.key().namespace()));
    }

    /** The record of a Secret or of a tracked child skips no work: its step looks at the object itself. */
    private static boolean isCheckedAnyway(String key) {
        return !(Remembered.isReconcilersAnnotation(Remembered.PREFIX + key)
                || JobRun.isRecord(Remembered.PREFIX + key));
    }

    private String readAnnotation(String name) {
        return Json.text(from.object(), "metadata", "annotations", name);
    }
}
