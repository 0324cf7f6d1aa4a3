package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.testing.internal.state.Snapshot;
import java.time.Duration;
import java.util.List;

/**
 * What happened in a run. A trial ends at the first step with a symptom.
 *
 * @param snapshots one for each step that was begun, from step 0
 * @param symptoms the most telling one first
 * @param obstacle why the run could not go on, or empty
 * @param injected whether all faults of the plan happened
 * @param absorbed whether the client library may have hidden the fault from the operator's code
 * @param writesBeforeFault how many accepted writes came before the last fault
 * @param recovery the longest time for which a settled state was wrong before it became right
 */
public record RunResult(
        List<Snapshot> snapshots,
        List<Symptom> symptoms,
        String obstacle,
        boolean injected,
        boolean absorbed,
        int writesBeforeFault,
        Duration recovery,
        Activity activity) {

    public int lastStep() {
        return snapshots.size() - 1;
    }

    public boolean wrong() {
        return !symptoms.isEmpty();
    }

    public boolean crashLoop() {
        return symptoms.stream().anyMatch(symptom -> symptom.kind() == Symptom.Kind.CRASH_LOOP);
    }

    public List<Write> writes() {
        return activity.writes();
    }
}
