package io.operatorlib.crashtest.internal.scenario;

import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.testing.internal.state.Ignore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A validated test description.
 *
 * @param needsProofs false only for steps that the tool has derived from those of the user
 * @param pairs how many pairs of faults are tried
 * @param repeat how many more fault-free runs are checked like runs with a fault
 * @param attempts how often a replay is repeated while the state is right
 * @param assets the folder with kube-apiserver and etcd; null for the built-in API server
 */
public record Scenario(
        Launch launch,
        List<Step> steps,
        boolean needsProofs,
        Containers containers,
        Set<FaultKind> faults,
        int pairs,
        int repeat,
        int attempts,
        List<KnownFinding> known,
        List<Ignore> ignored,
        Waits waits,
        int parallel,
        @Nullable Path assets) {

    /**
     * How long a run waits.
     *
     * @param quiet the idle time without a change after which the operator has settled
     * @param patience the time that the operator gets to repair a wrong state
     * @param timeout the longest wait for the operator to start or to settle
     */
    public record Waits(Duration quiet, Duration patience, Duration timeout) {}

    /** The plural that the scenario's CRD gives a kind, or else the regular one. */
    public String pluralOf(String kind) {
        return Stream.concat(launch.installation().setup().stream(), launch.installation().shipped().stream())
                .map(manifest -> Json.object(manifest.object(), "spec", "names"))
                .filter(names -> Json.text(names, "kind").equals(kind))
                .map(names -> Json.text(names, "plural"))
                .findFirst()
                .orElseGet(() -> KindRef.pluralOf(kind));
    }

    /** The same scenario with other steps, which need no proof. */
    public Scenario withSteps(List<Step> others) {
        return new Scenario(
                launch,
                others,
                false,
                containers,
                faults,
                pairs,
                repeat,
                attempts,
                known,
                ignored,
                waits,
                parallel,
                assets);
    }

    /** For example {@code step 1 (apply db.yaml)}. */
    public String describe(int number) {
        if (number == 0) {
            return "step 0 (start of the operator)";
        }
        return "step " + number + " (" + steps.get(number - 1).describe() + ")";
    }

    /** For example {@code step 1 (apply db.yaml), step 3 (delete db.yaml)}. */
    public String describe(List<Integer> numbers) {
        return numbers.stream().map(this::describe).collect(Collectors.joining(", "));
    }

    /** @throws CannotTestException if a fault of these trials cannot happen here */
    public void requirePlaceFor(List<List<Fault>> trials) {
        if (trials.stream()
                .anyMatch(faults -> faults.size() > 1
                        && faults.stream().anyMatch(fault -> fault.kind().isUserAction()))) {
            throw new CannotTestException("a user action cannot be joined with another fault; replay it alone");
        }
        for (Fault fault : trials.stream().flatMap(List::stream).toList()) {
            if (!allows(fault)) {
                throw new CannotTestException(
                        "'" + fault + "' cannot happen in this scenario; copy a fault from its report");
            }
        }
    }

    /** Whether the step after this one is a deletion. */
    public boolean deletesAfter(int number) {
        return number < steps.size() && steps.get(number).deletes();
    }

    /** Whether the scenario has a place for this fault. */
    public boolean allows(Fault fault) {
        return fault.step() <= steps().size()
                && switch (fault.kind()) {
                    case CONFLICT ->
                        fault.write().verb().equals("update")
                                || fault.write().verb().equals("patch");
                    case KILLED_THEN_DELETED -> deletesAfter(fault.step());
                    case MISSED_EVENTS -> fault.step() > 0;
                    case KILLED_AFTER, KILLED_BEFORE, REPLY_LOST, SERVER_ERROR, OUTAGE, STALE_WATCH, STALE_RESTART ->
                        true;
                    case RESTARTED,
                            RECREATED,
                            EDIT_REVERTED,
                            EDIT_REFUSED,
                            CHILD_DELETED,
                            COPIED,
                            COPIED_TO_NAMESPACE ->
                        fault.step() > 0 && steps.get(fault.step() - 1).applies();
                };
    }
}
