package io.operatorlib.testing.internal;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which of the operator's work reaches a simulated external system, through {@code SimPorts} or by a command in a pod.
 *
 * <p><b>Limits.</b> The type of an action is known only if its {@code toString} is that of a record. Any other action is known by its
 * whole text. All polls count as one.
 */
public final class SimulatedWork {
    private static final Pattern RECORD = Pattern.compile(Pattern.quote(Journal.ACTION) + "(\\w+)\\[");

    private record Action(String name, boolean isType) {}

    private final Set<Action> begun = new LinkedHashSet<>();
    private final Set<Action> reaching = new LinkedHashSet<>();
    private boolean pollsReach;

    void addAction(String step) {
        begun.add(identify(step));
    }

    /** Records a call of the operator. One outside an action is that of a poll. */
    public void addCall(String step) {
        if (step.startsWith(Journal.ACTION)) {
            reaching.add(identify(step));
        } else {
            pollsReach = true;
        }
    }

    private static Action identify(String step) {
        Matcher record = RECORD.matcher(step);
        return record.lookingAt() ? new Action(record.group(1), true) : new Action(step, false);
    }

    public boolean hasCallOfPoll() {
        return pollsReach;
    }

    /** The types of the actions that have run, and never made a call. */
    public List<String> listActionsWithoutCall() {
        return findActionsWithoutCall().filter(Action::isType).map(Action::name).toList();
    }

    /** Whether an action whose type is not known has run, and never made a call. */
    public boolean hasOtherActionWithoutCall() {
        return findActionsWithoutCall().anyMatch(action -> !action.isType());
    }

    private Stream<Action> findActionsWithoutCall() {
        return begun.stream().filter(action -> !reaching.contains(action));
    }
}
