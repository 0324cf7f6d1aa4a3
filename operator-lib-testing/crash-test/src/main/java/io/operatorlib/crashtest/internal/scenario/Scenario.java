package io.operatorlib.crashtest.internal.scenario;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A validated test description.
 *
 * @param directory the operator's working directory
 * @param setup applied before the operator starts
 * @param programs the local programs that run for images, by image pattern; all other containers are simulated
 * @param pairs how many pairs of faults are tried
 * @param repeat how many more fault-free runs are checked like runs with a fault
 * @param assets the folder with kube-apiserver and etcd; null for the built-in API server
 */
public record Scenario(
        List<String> command,
        Map<String, String> environment,
        Path directory,
        List<Manifest> setup,
        List<Step> steps,
        Map<String, Path> programs,
        Set<FaultKind> faults,
        int pairs,
        int repeat,
        List<Ignore> ignored,
        Waits waits,
        int parallel,
        @Nullable Path assets) {

    /** One action of the user. Steps are numbered from 1; step 0 is the start of the operator. */
    public record Step(boolean deletes, String source, List<Manifest> manifests) {}

    /**
     * How long a run waits.
     *
     * @param quiet the idle time without a change after which the operator has settled
     * @param patience the time that the operator gets to repair a wrong state
     * @param timeout the longest wait for the operator to start or to settle
     */
    public record Waits(Duration quiet, Duration patience, Duration timeout) {}

    /** For example {@code step 1 (apply db.yaml)}. */
    public String describe(int number) {
        if (number == 0) {
            return "step 0 (start of the operator)";
        }
        Step step = steps.get(number - 1);
        return "step " + number + (step.deletes() ? " (delete " : " (apply ") + step.source() + ")";
    }

    /** Whether the step after this one is a deletion. */
    public boolean deletesAfter(int number) {
        return number < steps.size() && steps.get(number).deletes();
    }
}
