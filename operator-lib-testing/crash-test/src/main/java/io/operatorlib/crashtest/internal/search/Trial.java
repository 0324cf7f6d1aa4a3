package io.operatorlib.crashtest.internal.search;

import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.run.Symptom;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.KnownFinding;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on one fault, or one pair of faults.
 *
 * @param detail a remark for the user, or empty
 * @param evidence null if no run went wrong
 * @param took the time of all its runs; zero for a finding of the runs without faults
 */
public record Trial(
        List<Fault> faults,
        Verdict verdict,
        String detail,
        @Nullable Evidence evidence,
        Duration took) {
    static final String ABSORBED = "perhaps absorbed by the client's retries";

    Trial(List<Fault> faults, Verdict verdict, String detail, @Nullable Evidence evidence) {
        this(faults, verdict, detail, evidence, Duration.ZERO);
    }

    public enum Verdict {
        PASSED,
        /** The state was wrong until a timer of the operator fired. */
        RECOVERED_LATE,
        /** A state was still wrong after the patience: in two runs, or in one while others ended right. */
        FAILED,
        /** The file of known findings lists all that went wrong. */
        KNOWN,
        /** A state was wrong, and the user ended the test before another run. */
        UNCONFIRMED,
        /** The operator did not make the write. */
        NOT_REACHED,
        /** The run could not be carried out. */
        ERROR;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** A run that went wrong, and those of its symptoms that count. */
    public record Evidence(RunResult run, List<Symptom> symptoms) {

        public String headline() {
            return symptoms.get(0).text();
        }
    }

    /**
     * A failed trial with its new symptoms first, or a known one if there are none.
     *
     * @param seen where the symptoms were seen, as in "in two runs"
     */
    static Trial failed(
            List<Fault> faults, String seen, RunResult run, List<Symptom> symptoms, List<KnownFinding> known) {
        Function<Symptom, Optional<KnownFinding>> entry = symptom -> known.stream()
                .filter(each -> each.covers(faults, symptom.key()))
                .findFirst();
        var evidence = new Evidence(
                run,
                symptoms.stream()
                        .sorted(Comparator.comparing(entry.andThen(Optional::isPresent)))
                        .toList());
        return entry.apply(evidence.symptoms().get(0))
                .map(listed -> new Trial(faults, Verdict.KNOWN, listed.reason(), evidence))
                .orElseGet(() -> new Trial(faults, Verdict.FAILED, seen, evidence));
    }

    public List<Symptom> symptoms() {
        return evidence == null ? List.of() : evidence.symptoms();
    }

    static Trial of(List<Fault> faults, Verdict verdict, String detail) {
        return new Trial(faults, verdict, detail, null);
    }

    Trial withTime(Duration time) {
        return new Trial(faults, verdict, detail, evidence, time);
    }

    /** Whether it passed, but nothing shows that the fault reached the operator's code. */
    public boolean absorbed() {
        return detail.equals(ABSORBED);
    }

    public String name() {
        return Fault.format(faults);
    }

    /** What was done to the operator, as a clause. */
    public String cause() {
        return faults.isEmpty()
                ? "no fault was injected"
                : faults.stream().map(Fault::describe).collect(Collectors.joining(", then "));
    }
}
