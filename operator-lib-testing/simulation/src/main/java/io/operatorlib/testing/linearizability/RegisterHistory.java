package io.operatorlib.testing.linearizability;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The history of one register in the form that {@link Search} needs: the returns in the order of time, each with the
 * operations that are in progress then. An operation in progress has a slot, which is reused after its return. Operations
 * without an answer are numbered in the order of their calls.
 */
final class RegisterHistory {
    /**
     * The return of an operation.
     *
     * @param slot the operation's
     * @param underWay the operations in progress, by slot; null for an unused slot
     * @param unanswered how many operations without an answer were called before
     */
    record Return(Operation operation, int slot, List<@Nullable Operation> underWay, int unanswered) {}

    /** A call or a return. */
    private record Moment(Operation operation, long at, boolean returns) {}

    private final List<Return> returns = new ArrayList<>();
    private final List<Operation> unanswered = new ArrayList<>();
    private final Map<String, List<Integer>> makers = new HashMap<>();

    RegisterHistory(List<Operation> operations) {
        List<@Nullable Operation> underWay = new ArrayList<>();
        var used = new BitSet();
        for (Moment moment : moments(operations)) {
            Operation operation = moment.operation();
            if (moment.returns()) {
                int slot = underWay.indexOf(operation);
                returns.add(new Return(operation, slot, new ArrayList<>(underWay), unanswered.size()));
                used.clear(slot);
                underWay.set(slot, null);
            } else if (operation.answered()) {
                int slot = used.nextClearBit(0);
                used.set(slot);
                if (slot == underWay.size()) {
                    underWay.add(operation);
                } else {
                    underWay.set(slot, operation);
                }
            } else {
                makers.computeIfAbsent(made(operation), _ -> new ArrayList<>()).add(unanswered.size());
                unanswered.add(operation);
            }
        }
    }

    private static List<Moment> moments(List<Operation> operations) {
        List<Moment> moments = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation.answered()) {
                moments.add(new Moment(operation, operation.called(), false));
                moments.add(new Moment(operation, operation.returned(), true));
            } else if (writes(operation.action())) {
                moments.add(new Moment(operation, operation.called(), false));
            }
        }
        // a return and a call at the same time count as concurrent, because clocks have a limited resolution
        moments.sort(Comparator.comparingLong(Moment::at).thenComparing(Moment::returns));
        return moments;
    }

    private static boolean writes(Action action) {
        return switch (action) {
            case Action.Write _, Action.Swapped _ -> true;
            case Action.Read _, Action.NotSwapped _ -> false;
        };
    }

    private static @Nullable String made(Operation operation) {
        return operation.action().after(null);
    }

    /** The number of returns. */
    int length() {
        return returns.size();
    }

    /** The return with this index. */
    Return at(int index) {
        return returns.get(index);
    }

    /** The operation without an answer that has this number. */
    Operation unanswered(int number) {
        return unanswered.get(number);
    }

    /** The numbers of the operations without an answer that write this value, if they take effect. */
    List<Integer> makersOf(@Nullable String value) {
        return makers.getOrDefault(value, List.of());
    }
}
