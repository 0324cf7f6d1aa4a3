package io.operatorlib;

import io.operatorlib.internal.pods.MarkedClaims;
import io.operatorlib.internal.steps.Facts;
import io.operatorlib.internal.steps.Step;
import java.util.Optional;
import java.util.Set;

/**
 * A note on a PersistentVolumeClaim that says which work its data has seen, such as an import or a migration. The note stays with the
 * claim. So the work is not repeated for a resource that is suspended, reinstalled or restored, and is repeated for an empty volume.
 *
 * <pre>{@code
 * var imported = ClaimMark.of(seen, "import", "data-shop-db-0");
 * var load = Rollout.of(seen, importJob(seen)).onceOn(imported, seen.spec().source());
 * return Plan.of(status).applyAndWait(database).applyAndWait(load);
 * }</pre>
 *
 * <p>The controller has to {@linkplain Controller#owns(Class) own} the claim, or else to {@linkplain Controller#referencesLocal reference}
 * it and to {@linkplain ControllerOptions#plansMay(Class, String...) declare} the verb {@code patch}.
 *
 * <p>The mark is the annotation {@code done.operatorlib.io/KEY}, with the string that was passed for the last success. A claim that was made from a snapshot,
 * or that names its volume with {@code volumeName}, may have data but no mark, so the work waits until a user has set the annotation. An empty value means "not done".
 *
 * @see Rollout#onceOn
 * @see Plan#runOnceOn
 */
public final class ClaimMark {
    private final MarkedClaims claims;

    private ClaimMark(MarkedClaims claims) {
        this.claims = claims;
    }

    /**
     * Reads a mark of the claim with this name in the resource's namespace. The claim need not exist yet.
     *
     * @param key names the work, in at most 63 letters, digits, {@code -}, {@code _} and {@code .}. If several resources each do their
     *     own work on one claim, give each resource its own key
     * @throws IllegalArgumentException if the controller neither owns nor watches claims
     */
    public static ClaimMark of(Observed<?, ?> seen, String key, String claim) {
        return of(seen, key, Set.of(claim));
    }

    /**
     * Reads a mark of claims that hold copies of the same data, as those of a replicated database. The work begins when all of them
     * exist. It is done as long as one of them has the mark, and a new replica's claim then gets the mark too. For shards, which hold
     * different data, use a mark with its own key for each claim.
     *
     * <p>Pass at least one name even while the database has no replicas, or the step waits. If a user sets the marks by hand, the first
     * claim by name decides.
     */
    public static ClaimMark of(Observed<?, ?> seen, String key, Set<String> replicas) {
        return new ClaimMark(new MarkedClaims(seen, key, replicas, seen.findClaims()));
    }

    /** The string for which the work has last succeeded; empty if it has not, or if no claim exists. */
    public Optional<String> text() {
        return claims.text();
    }

    Step planAction(String text, ExternalAction action) {
        MarkedClaims.DueAction due = claims.planAction(text, action);
        return new Step.PerformOnClaims(
                action,
                claims.key(),
                due.plan().steps(),
                due.obstacle(),
                new Facts(claims.describeMarks(), due.facts().steps()));
    }

    MarkedClaims claims() {
        return claims;
    }

    @Override
    public String toString() {
        return claims.toString();
    }
}
