package io.operatorlib.internal.compat;

import com.google.common.base.Suppliers;
import io.operatorlib.Defaults;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The rules of one operator, resolved from its {@link Defaults} and from {@value FormerBehavior#VARIABLE}. All other code asks these
 * questions and reads neither, so a new constant of {@code Defaults} gets its meaning here.
 */
public final class Rules {
    /** Those of an operator that selects none. */
    public static final Defaults UNSELECTED = Defaults.V0_6;

    /** Those that a new operator should select. */
    public static final Defaults LATEST = Collections.max(List.of(Defaults.values()));

    /** Read on first use, so that a typo is an exception of that call, and not an error of class loading. */
    private static final Supplier<Rules> OF_PROCESS = Suppliers.memoize(() -> resolve(UNSELECTED, System.getenv()));

    private final Defaults defaults;
    private final Set<FormerBehavior> former;

    private Rules(Defaults defaults, Set<FormerBehavior> former) {
        this.defaults = defaults;
        this.former = former;
    }

    static Rules resolve(Defaults defaults, Map<String, String> environment) {
        return new Rules(defaults, FormerBehavior.select(environment));
    }

    /** The rules of an operator in this process. */
    public static Rules of(Defaults defaults) {
        return new Rules(defaults, ofProcess().former);
    }

    /**
     * The rules for what belongs to no single operator: the shared codec, and the test tools.
     *
     * @throws IllegalArgumentException if the variable names no release
     */
    public static Rules ofProcess() {
        return OF_PROCESS.get();
    }

    /** Whether a call keeps the meaning that it had in an earlier release. */
    public boolean keeps(FormerBehavior behavior) {
        return !isAtLeast(Defaults.V0_4) && former.contains(behavior);
    }

    /** A warning if the variable changes the rules that the program has selected. */
    public Optional<String> findOverride() {
        if (isAtLeast(Defaults.V0_4)) {
            // the shared codec follows the variable, because stored resources have the names that it selects
            return former.contains(FormerBehavior.JAVA_NAMES_ARE_WRITTEN)
                    ? Optional.of(FormerBehavior.VARIABLE + " changes no rule of Defaults." + defaults
                            + ", but fields are still stored under their Java names")
                    : Optional.empty();
        }
        return defaults == UNSELECTED || former.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        FormerBehavior.VARIABLE + " is set, so some calls have an earlier meaning despite Defaults."
                                + defaults + ". Remove the variable when the program no longer needs those meanings");
    }

    /** The defaults that the operator has selected. */
    public Defaults selected() {
        return defaults;
    }

    /** The defaults for a plan that runs as it is stated. A declared cleanup does so in every operator. */
    public Defaults forStatedPlans() {
        return infersFromPlans() ? Defaults.V0_3 : defaults;
    }

    /** Whether the form of a plan decides what is a cleanup, a rotation or a record. Otherwise a plan runs as it is stated. */
    public boolean infersFromPlans() {
        return !isAtLeast(Defaults.V0_3);
    }

    /** Whether a generated CRD without a revision has the revision 1. */
    public boolean numbersCrds() {
        return isAtLeast(Defaults.V0_3);
    }

    /**
     * Whether a new hub may lack a field of a computed status. Release 0.2.0 allowed that, and 0.3.0 did not.
     *
     * @param migratesUnappliedCrd whether the operator migrates the storage under a CRD that it does not apply, which 0.2.0 could not do
     */
    public boolean dropsComputedStatus(boolean migratesUnappliedCrd) {
        return isAtLeast(Defaults.V0_4) || (!isAtLeast(Defaults.V0_3) && !migratesUnappliedCrd);
    }

    /** Whether a resource that does not convert stops a promotion even if no controller of the operator lists that resource. */
    public boolean checksUnwatchedResources() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether the argument {@code dry-run} throws after an incomplete run. Otherwise only the last line of its output tells. */
    public boolean failsIncompleteDryRuns() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether several controllers of one kind need names. */
    public boolean requiresControllerNames() {
        return isAtLeast(Defaults.V0_3);
    }

    /** Whether a spec or a status that was not read completely holds plans back, instead of only being reported. */
    public boolean refusesIncompleteReads() {
        return isAtLeast(Defaults.V0_3);
    }

    /** Whether remembered values name the UID of their resource, so that an export does not use them. */
    public boolean bindsRecordsToUid() {
        return isAtLeast(Defaults.V0_3);
    }

    /** Whether every generated Secret is synced. */
    public boolean syncsSecrets() {
        return isAtLeast(Defaults.V0_3);
    }

    /** Whether a new Secret is refused if it would be deleted before the claims that need it. */
    public boolean requiresSecretsToOutliveClaims() {
        return isAtLeast(Defaults.V0_3);
    }

    /** Whether several resources may use one retained Secret that has the metadata of a child. */
    public boolean sharesRetainedSecrets() {
        return !isAtLeast(Defaults.V0_3);
    }

    /** Whether an applied rollout stays done once it has been complete. */
    public boolean remembersCompleteRollouts() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether a cleanup repeats the Jobs and actions that began before the deletion. */
    public boolean startsCleanupsAfresh() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether the Jobs, actions and deletes of a cleanup wait for all earlier Jobs. */
    public boolean awaitsJobsInCleanups() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether each failed Job is replaced when its spec changes. */
    public boolean replacesFailedJobs() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether a plan is refused for two different rollouts of one workload. */
    public boolean refusesConflictingRollouts() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether a Secret must also outlive the claims that come from no template of a StatefulSet. */
    public boolean countsMountedClaims() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether a poll is treated like a step: it is retried with backoff, and {@code Reconciled} needs its answer. */
    public boolean requiresPolls() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether the warning of a failed poll has the exception's text. Otherwise only the reconciler shows it, since it may have a password. */
    public boolean warnsWithTextOfPoll() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether a dry run lists the held resources even if it has no write to show. Otherwise it has its fixed text for that case. */
    public boolean alwaysListsHolds() {
        return isAtLeast(Defaults.V0_4);
    }

    /** Whether a reconcile or a poll that is waiting gives up its place, unless the author has stated a limit. */
    public boolean releasesPlacesOfWaitingCalls() {
        return isAtLeast(Defaults.V0_6);
    }

    /** Whether a call that ignores its interrupt makes the operator unhealthy only after some minutes. */
    public boolean toleratesBlockingCalls() {
        return isAtLeast(Defaults.V0_6);
    }

    /**
     * Whether each external system limits its own calls, because the places of the controller no longer do. A plan then runs up to its
     * external step while it waits for its turn there, or for a server that does not answer.
     */
    public boolean guardsServers() {
        return isAtLeast(Defaults.V0_6);
    }

    /** Whether requests keep away from a pod that starts or stops, and its webhook server closes only between requests. */
    public boolean drainsWebhooks() {
        return isAtLeast(Defaults.V0_6);
    }

    /** Whether a replica that has given up its Lease waits before it creates a deleted CRD again, as every other replica does. */
    public boolean remembersRegisteredCrds() {
        return isAtLeast(Defaults.V0_6);
    }

    /** Whether the manifest lists the admission webhooks, unless the installation says otherwise. */
    public boolean closesAdmission() {
        return isAtLeast(Defaults.V0_6);
    }

    /** Whether each external kind must say if it holds data, and a system with data what the deletion of a resource does. */
    public boolean requiresStatementsOnData() {
        return isAtLeast(Defaults.V0_6);
    }

    private boolean isAtLeast(Defaults release) {
        return defaults.compareTo(release) >= 0;
    }
}
