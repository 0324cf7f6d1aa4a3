package io.operatorlib.etcd.internal.backup;

import io.operatorlib.Condition;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reports which keys the stored files need. Only the programs read the Secret and the store, so they tell. */
public final class KeyReport {
    private static final String CONDITION = "KeysAvailable";
    private static final String MISSING = "KeyMissing";

    private KeyReport() {}

    /** The keys in the result of a snapshot; null if nothing is encrypted. */
    static BackupStatus.@Nullable Keys read(ProgramResult.Stored stored) {
        return stored.keys().isEmpty() && stored.neededKeys().isEmpty()
                ? null
                : new BackupStatus.Keys(stored.keys(), stored.neededKeys(), stored.missingKeys());
    }

    /** Replaces what the last snapshot has found with the newer findings of an uploader. */
    public static Plan<BackupStatus> update(Plan<BackupStatus> plan, List<String> needed, List<String> missing) {
        var status = Objects.requireNonNull(plan.status());
        var before = status.encryption();
        return before == null && needed.isEmpty()
                ? plan
                : plan.and(Plan.of(status.withKeys(
                        new BackupStatus.Keys(before == null ? List.of() : before.keys(), needed, missing))));
    }

    /** Adds the condition for the keys in the status of a plan. A program that has found no key at all stores nothing. */
    public static Plan<BackupStatus> addCondition(Plan<BackupStatus> plan) {
        var keys = Optional.ofNullable(plan.status()).map(BackupStatus::encryption);
        var failure = plan.conditions().stream()
                .filter(any -> any.reason().equals(MISSING))
                .findFirst();
        if (failure.isPresent()) {
            return plan.condition(
                    Condition.of(CONDITION, false, MISSING, failure.get().message()));
        }
        if (keys.isEmpty()) {
            return plan;
        }
        if (keys.get().missingKeys().isEmpty()) {
            return plan.condition(Condition.of(
                    CONDITION, true, "KeysPresent", "at the last check, the Secret had the keys for all kept files"));
        }
        String message = "kept files cannot be decrypted: put the keys for "
                + String.join(", ", keys.get().missingKeys()) + " into the Secret of spec.encryption.secret";
        return plan.condition(Condition.of(CONDITION, false, MISSING, message)).warningEvent(MISSING, message);
    }
}
