package io.operatorlib.crashtest.internal.search;

import io.operatorlib.crashtest.internal.run.Symptom;
import io.operatorlib.crashtest.internal.scenario.KnownFinding;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.testing.internal.state.Glob;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The failed trials that have one cause. The first one is shown. */
public record Finding(List<Trial> trials) {

    /**
     * Groups trials. Two have the same cause if they share a symptom, and either their faults hit the same or neighbouring
     * writes, or the operator left out the same write.
     */
    static List<Finding> group(List<Trial> failed, Baseline baseline) {
        List<Clues> clues =
                failed.stream().map(trial -> Clues.of(trial, baseline)).toList();
        var left = new TreeSet<>(IntStream.range(0, failed.size()).boxed().toList());
        var findings = new ArrayList<Finding>();
        while (!left.isEmpty()) {
            var members = new ArrayList<>(List.of(left.first()));
            for (int i = 0; i < members.size(); i++) {
                members.forEach(left::remove);
                Clues member = clues.get(members.get(i));
                left.stream()
                        .filter(other -> member.sameCause(clues.get(other)))
                        .forEach(members::add);
            }
            findings.add(new Finding(members.stream().sorted().map(failed::get).toList()));
        }
        return findings;
    }

    public Trial.Evidence evidence() {
        return Objects.requireNonNull(trials.get(0).evidence());
    }

    /** The entry that accepts this finding. */
    public KnownFinding asKnown(String reason) {
        return new KnownFinding(
                reason,
                trials.stream()
                        .flatMap(trial -> KnownFinding.names(trial.faults()).stream())
                        .distinct()
                        .toList(),
                trials.stream()
                        .flatMap(trial -> trial.symptoms().stream())
                        .map(Symptom::key)
                        .distinct()
                        .toList());
    }

    /**
     * @param hit the write that met the last fault
     * @param near that write, and those that follow it directly in a fault-free run
     * @param omitted the first write that the operator left out, or empty
     */
    private record Clues(Symptom first, Set<String> symptoms, String hit, Set<String> near, String omitted) {

        static Clues of(Trial trial, Baseline baseline) {
            String hit = "";
            var near = new HashSet<String>();
            if (!trial.faults().isEmpty()) {
                Write write = trial.faults().getLast().write();
                List<Write> usual = baseline.shown().writes();
                hit = write.toString();
                near.add(hit);
                IntStream.range(1, usual.size())
                        .filter(at -> write.matches(usual.get(at - 1)))
                        .forEach(at -> near.add(usual.get(at).toString()));
            }
            return new Clues(
                    trial.symptoms().get(0),
                    Symptom.keys(trial.symptoms()),
                    hit,
                    near,
                    baseline.omittedIn(Objects.requireNonNull(trial.evidence()).run()).stream()
                            .findFirst()
                            .orElse(""));
        }

        boolean sameCause(Clues other) {
            if (first.kind() != Symptom.Kind.WRONG_STATE || other.first.kind() != Symptom.Kind.WRONG_STATE) {
                return first.kind() == Symptom.Kind.AFTER_USER_ACTION
                        ? first.key().equals(other.first.key())
                        : first.equals(other.first);
            }
            boolean sameOmission = omitted.equals(other.omitted)
                    && (!omitted.isEmpty() || first.key().equals(other.first.key()));
            return !Collections.disjoint(symptoms, other.symptoms)
                    && (sameOmission || isNear(other) || other.isNear(this));
        }

        private boolean isNear(Clues other) {
            return near.stream().anyMatch(write -> Glob.matches(other.hit, write));
        }
    }
}
