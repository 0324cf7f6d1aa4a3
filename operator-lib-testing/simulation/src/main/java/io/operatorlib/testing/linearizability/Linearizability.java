package io.operatorlib.testing.linearizability;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a history of registers is linearizable: whether there is an order of all operations that explains every
 * answer, in which each operation takes effect at one moment between its call and its return. A store that loses an
 * acknowledged write or returns a stale value is not linearizable.
 *
 * <p>Registers are checked one by one, which is enough: a history is linearizable if and only if the history of each object
 * is (Herlihy and Wing, 1990). The search for an order remembers the states that led nowhere (Wing and Gong, 1993), and lets
 * an operation take effect no earlier than another one's return requires it (Lowe, "Testing for linearizability", 2017).
 *
 * <p><b>Limits.</b> To find that there is no order takes time that grows exponentially with the number of concurrent
 * operations on one register. Operations without an answer are concurrent with all later ones, but take time only where they
 * can explain a later answer.
 */
public final class Linearizability {
    private Linearizability() {}

    /**
     * Why a history is not linearizable.
     *
     * @param operation the first operation whose answer cannot be explained
     * @param held the possible values of the register before it, without the effects of concurrent operations
     * @param beside the operations that were concurrent with its return
     */
    public record Violation(Operation operation, List<@Nullable String> held, List<Operation> beside) {
        /** A description for a test report. */
        @Override
        public String toString() {
            var text = new StringBuilder(
                    "register " + operation.key() + ": no order of operations explains the answer to\n  "
                            + line(operation) + "\npossible values before it: " + held + "; concurrent operations:\n");
            beside.forEach(other -> text.append("  ").append(line(other)).append('\n'));
            return text.toString();
        }

        private static String line(Operation operation) {
            String returned = operation.answered() ? "returned " + operation.returned() : "never returned";
            return "client " + operation.client() + ": " + operation.action() + ", called " + operation.called() + ", "
                    + returned;
        }
    }

    /** Checks a history. Empty if it is linearizable, else a violation for the first register by name that has one. */
    public static Optional<Violation> violation(Collection<Operation> history) {
        Map<String, List<Operation>> registers = new TreeMap<>();
        for (Operation operation : history) {
            registers.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
        }
        return registers.values().stream()
                .map(operations -> new Search(new RegisterHistory(operations)).run())
                .flatMap(Optional::stream)
                .findFirst();
    }
}
