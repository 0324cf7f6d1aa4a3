package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonPrimitive;
import io.operatorlib.testing.internal.state.Glob;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Fails a run for the violations of one rule.
 *
 * @param rule the name of the rule's test
 * @param exemptions the patterns of the subjects that the scenario exempts
 */
public record Judge(String rule, List<String> exemptions) {
    public boolean isExempt(String subject) {
        return exemptions.stream().anyMatch(pattern -> Glob.matches(pattern, subject));
    }

    /** Gives the operator the scenario's time to remove the violations, and fails the run if one stays. */
    public void awaitNone(Stage stage, Supplier<Stream<Violation>> violations) {
        if (describeFirst(violations.get()).isPresent()) {
            stage.sim.pass(stage.external().untilAllPolledAgain());
            stage.awaitNoProblem(() -> describeFirst(violations.get()));
        }
    }

    public Optional<String> describeFirst(Stream<Violation> violations) {
        return violations
                .filter(one -> !isExempt(one.subject()))
                .findFirst()
                .map(one ->
                        one.problem() + "\nadvice: " + one.advice() + "\nif it is intended, declare: scenario.exempt(\""
                                + rule + "\", " + new JsonPrimitive(one.subject()) + ", reason)");
    }
}
