package io.operatorlib.testing.linearizability;

import io.operatorlib.testing.linearizability.Linearizability.Violation;
import io.operatorlib.testing.linearizability.RegisterHistory.Return;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of the operations of one register: depth first, and never twice from the same state.
 *
 * <p><b>Flow.</b> The search goes from return to return. An operation must have taken effect before it returns. If it has not,
 * it takes effect now, or other operations in progress take effect first. If no choice explains the answer, the search goes
 * back to the last choice.
 *
 * <p><b>Guarantees.</b> An operation without an answer takes effect only right before one that needs it. So if two states
 * differ only in the operations without an answer that were used, the one that used more of them can be skipped.
 */
final class Search {
    /**
     * A state of the search.
     *
     * @param next the index of the next return
     * @param done the slots of the operations in progress that have taken effect
     * @param spent the numbers of the operations without an answer that have taken effect
     * @param held the value of the register
     */
    private record State(
            int next, BitSet done, BitSet spent, @Nullable String held) {}

    /** A state without its operations without an answer. */
    private record Outline(int next, BitSet done, @Nullable String held) {}

    private final RegisterHistory history;
    private final Map<Outline, List<BitSet>> visited = new HashMap<>();
    private int furthest;

    Search(RegisterHistory history) {
        this.history = history;
    }

    /** Why there is no order; empty if there is one. */
    Optional<Violation> run() {
        Deque<Iterator<State>> choices = new ArrayDeque<>();
        choices.push(List.of(new State(0, new BitSet(), new BitSet(), null)).iterator());
        while (!choices.isEmpty()) {
            Iterator<State> choice = choices.element();
            if (!choice.hasNext()) {
                choices.pop();
                continue;
            }
            State state = choice.next();
            if (state.next() == history.length()) {
                return Optional.empty();
            }
            furthest = Math.max(furthest, state.next());
            if (isNew(state)) {
                choices.push(from(state).iterator());
            }
        }
        return Optional.of(violation());
    }

    private boolean isNew(State state) {
        var spents =
                visited.computeIfAbsent(new Outline(state.next(), state.done(), state.held()), _ -> new ArrayList<>(1));
        for (BitSet spent : spents) {
            if (contains(state.spent(), spent)) {
                return false;
            }
        }
        spents.add(state.spent());
        return true;
    }

    private static boolean contains(BitSet all, BitSet part) {
        var rest = (BitSet) part.clone();
        rest.andNot(all);
        return rest.isEmpty();
    }

    /** The next states, the most promising first. */
    private List<State> from(State state) {
        Return due = history.at(state.next());
        if (state.done().get(due.slot())) {
            var done = (BitSet) state.done().clone();
            done.clear(due.slot());
            return List.of(new State(state.next() + 1, done, state.spent(), state.held()));
        }
        List<State> states = new ArrayList<>();
        effect(state, due.slot(), due.operation(), states);
        List<State> later = new ArrayList<>();
        for (int slot = 0; slot < due.underWay().size(); slot++) {
            Operation other = due.underWay().get(slot);
            if (other != null && slot != due.slot() && !state.done().get(slot)) {
                boolean helps = due.operation().action().fits(other.action().after(state.held()));
                effect(state, slot, other, helps ? states : later);
            }
        }
        states.addAll(later);
        return Collections.unmodifiableList(states);
    }

    private void effect(State state, int slot, Operation operation, List<State> states) {
        for (State before : fitting(state, operation.action())) {
            var done = (BitSet) before.done().clone();
            done.set(slot);
            states.add(new State(
                    before.next(), done, before.spent(), operation.action().after(before.held())));
        }
    }

    /** The state itself if it explains the action; else the states that do, after effects of operations without an answer. */
    private List<State> fitting(State state, Action action) {
        if (action.fits(state.held())) {
            return List.of(state);
        }
        List<State> states = new ArrayList<>();
        switch (action) {
            case Action.Read read -> history.makersOf(read.found()).forEach(number -> through(state, number, states));
            case Action.Swapped swap ->
                history.makersOf(swap.expected()).forEach(number -> through(state, number, states));
            case Action.Write _, Action.NotSwapped _ -> {
                for (int number = 0; number < history.at(state.next()).unanswered(); number++) {
                    if (action.fits(history.unanswered(number).action().after(null))) {
                        through(state, number, states);
                    }
                }
            }
        }
        return Collections.unmodifiableList(states);
    }

    private void through(State state, int number, List<State> states) {
        if (number >= history.at(state.next()).unanswered() || state.spent().get(number)) {
            return;
        }
        var spent = (BitSet) state.spent().clone();
        spent.set(number); // so that the recursion does not use it to explain itself
        Action action = history.unanswered(number).action();
        for (State before : fitting(new State(state.next(), state.done(), spent, state.held()), action)) {
            states.add(new State(before.next(), before.done(), before.spent(), action.after(before.held())));
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same operation, not an equal one
    private Violation violation() {
        Return due = history.at(furthest);
        Set<@Nullable String> held = new LinkedHashSet<>();
        visited.keySet().stream()
                .filter(outline -> outline.next() == furthest && outline.done().isEmpty())
                .forEach(outline -> held.add(outline.held()));
        List<Operation> beside = new ArrayList<>();
        due.underWay().stream()
                .filter(Objects::nonNull)
                .filter(other -> other != due.operation())
                .forEach(beside::add);
        for (int number = 0; number < due.unanswered(); number++) {
            beside.add(history.unanswered(number));
        }
        return new Violation(due.operation(), new ArrayList<>(held), beside);
    }
}
