package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotEncryption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reports which keys the stored files need, and whether the Secret has them. Only the programs read the store, so they name the needed
 * keys. The next Job may be days away, so the operator compares these with the Secret itself.
 */
public final class KeyReport {
    private static final String CONDITION = "KeysAvailable";
    private static final String MISSING = "KeyMissing";

    /** Secrets are not watched. */
    private static final Duration AGAIN = Duration.ofMinutes(1);

    private KeyReport() {}

    static Set<String> nameSecret(Observed<BackupSpec, BackupStatus> stated) {
        return findSecret(KeptEncryption.apply(stated).spec()).map(Set::of).orElse(Set.of());
    }

    private static Optional<String> findSecret(BackupSpec spec) {
        return Optional.ofNullable(spec.encryption())
                .filter(keys -> keys.problem("").isEmpty())
                .map(SnapshotEncryption::secret);
    }

    /** The keys that the Secret of the backup has now. */
    static PublicKeys readKeys(Observed<BackupSpec, BackupStatus> seen) {
        return PublicKeys.of(seen.lookedUp(V1Secret.class).stream().findFirst().orElseGet(V1Secret::new));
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

    /** Compares the keys in the status of a plan with the Secret, and adds the condition. A backup without a Secret has none. */
    public static Plan<BackupStatus> addCondition(Observed<BackupSpec, BackupStatus> seen, Plan<BackupStatus> before) {
        var secret = findSecret(seen.spec());
        var status = before.status();
        if (secret.isEmpty() || status == null) {
            return before;
        }
        var keys = Optional.ofNullable(status.encryption()).map(reported -> compare(reported, readKeys(seen)));
        var plan = before.and(Plan.of(keys.map(status::withKeys).orElse(status)).requeueAfter(AGAIN));
        if (seen.lookedUp(V1Secret.class).isEmpty()) {
            return reportMissing(
                    plan,
                    "there is no Secret " + secret.get()
                            + " in this namespace: create it, or name another in spec.encryption.secret");
        }
        // a program that has found no key at all stores nothing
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
        var missing = keys.get().missingKeys();
        return missing.isEmpty()
                ? plan.condition(
                        Condition.of(CONDITION, true, "KeysPresent", "the Secret has the keys for all kept files"))
                : reportMissing(
                        plan,
                        "kept files cannot be decrypted: put the keys for " + String.join(", ", missing)
                                + " into the Secret " + secret.get());
    }

    /** The newest snapshot needs none of its keys in particular, but one of them. */
    private static BackupStatus.Keys compare(BackupStatus.Keys reported, PublicKeys present) {
        var missing = new TreeSet<>(reported.neededKeys());
        if (reported.keys().stream().noneMatch(present::contains)) {
            missing.addAll(reported.keys());
        }
        missing.removeIf(present::contains);
        return new BackupStatus.Keys(reported.keys(), reported.neededKeys(), List.copyOf(missing));
    }

    private static Plan<BackupStatus> reportMissing(Plan<BackupStatus> plan, String message) {
        return plan.condition(Condition.of(CONDITION, false, MISSING, message)).warningEvent(MISSING, message);
    }
}
