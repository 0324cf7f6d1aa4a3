package io.operatorlib.etcd.internal.backup.shared;

import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import java.util.Optional;

/** Reports why an object of a backup or a restore cannot be written. */
public final class RefusedObject {
    /** A write that has failed so often in a row is not just in a race. */
    private static final int LASTING = 5;

    private RefusedObject() {}

    /** Tells whether the last failure of a backup concerns its uploader, and not its snapshots. */
    public static boolean isOfUploader(Observed<?, ?> seen) {
        String name = BackupNames.uploader(seen.meta());
        return seen.lastOutcome() instanceof Outcome.Failed failed
                && (failed.concerns("Deployment", name) || failed.concerns("ConfigMap", name));
    }

    /** The condition {@code Ready} for a resource of this kind; empty if nothing is refused. */
    public static Optional<Condition> ready(Observed<?, ?> seen, String kind) {
        if (!(seen.lastOutcome() instanceof Outcome.Failed failed) || failed.dryRun()) {
            return Optional.empty();
        }
        String what = failed.step() + ": " + failed.message();
        if (failed.cause() == Outcome.Cause.ALREADY_EXISTS) {
            return Optional.of(Condition.ready(
                    false, "NameTaken", what + ". Delete that object, or create the " + kind + " with another name"));
        }
        return failed.refused() || failed.times() >= LASTING
                ? Optional.of(Condition.ready(false, "ObjectRefused", "the API server refuses " + what))
                : Optional.empty();
    }
}
