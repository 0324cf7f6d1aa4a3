package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reports which keys the stored files need. Only the programs read the keys and the store, so they tell. */
public final class KeyReport {
    private static final String CONDITION = "KeysAvailable";
    private static final String MISSING = "KeyMissing";

    /** Secrets are not watched. */
    private static final Duration AGAIN = Duration.ofMinutes(1);

    private KeyReport() {}

    static Set<String> nameSecret(Observed<BackupSpec, BackupStatus> seen) {
        var keys = seen.spec().encryption();
        return keys == null || keys.problem("").isPresent() ? Set.of() : Set.of(keys.secret());
    }

    /** Reports a Secret that does not exist. The next Job would tell that too, but it may be days away. */
    public static Plan<BackupStatus> checkSecret(Observed<BackupSpec, BackupStatus> seen) {
        var plan = Plan.<BackupStatus>withoutStatus();
        return nameSecret(seen).stream()
                .findFirst()
                .filter(_ -> seen.lookedUp(V1Secret.class).isEmpty())
                .map(name -> "there is no Secret " + name
                        + " in this namespace: create it, or correct spec.encryption.secret")
                .map(message -> plan.condition(Condition.of(CONDITION, false, MISSING, message))
                        .warningEvent(MISSING, message)
                        .requeueAfter(AGAIN))
                .orElse(plan);
    }

    /** The keys in the result of a snapshot; null if nothing is encrypted. */
    static BackupStatus.@Nullable Keys read(ProgramResult.Stored stored) {
        return stored.keys().isEmpty() && stored.neededKeys().isEmpty()
                ? null
                : new BackupStatus.Keys(stored.keys(), stored.neededKeys(), stored.missingKeys());
    }

    /** Adds what an uploader has found. Only it knows the segments, and only a Job the snapshots before upgrades and restores. */
    public static Plan<BackupStatus> add(Plan<BackupStatus> plan, List<String> needed, List<String> missing) {
        var status = Objects.requireNonNull(plan.status());
        var known =
                Objects.requireNonNullElse(status.encryption(), new BackupStatus.Keys(List.of(), List.of(), List.of()));
        var allNeeded = new TreeSet<>(known.neededKeys());
        allNeeded.addAll(needed);
        var allMissing = new TreeSet<>(known.missingKeys());
        allMissing.removeAll(needed); // of these keys, the uploader has the newer knowledge
        allMissing.addAll(missing);
        return allNeeded.isEmpty()
                ? plan
                : plan.and(Plan.of(status.withKeys(
                        new BackupStatus.Keys(known.keys(), List.copyOf(allNeeded), List.copyOf(allMissing)))));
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
