package io.operatorlib.testing.internal;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which of the operator's work reaches a simulated external system, through {@code SimPorts} or by a command in a pod.
 *
 * <p><b>Limits.</b> The type of an action is known only if its {@code toString} is that of a record. All polls count as one.
 */
public final class SimulatedWork {
    private static final Pattern RECORD = Pattern.compile(Pattern.quote(Journal.ACTION) + "(\\w+)\\[");

    private final Set<String> begun = new LinkedHashSet<>();
    private final Set<String> reaching = new LinkedHashSet<>();
    private boolean pollsReach;

    void addStep(String step) {
        findActionType(step).ifPresent(begun::add);
    }

    /** Records a call of the operator. One outside an action is that of a poll. */
    public void addCall(String step) {
        pollsReach |= !step.startsWith(Journal.ACTION);
        findActionType(step).ifPresent(reaching::add);
    }

    private static Optional<String> findActionType(String step) {
        Matcher record = RECORD.matcher(step);
        return record.lookingAt() ? Optional.of(record.group(1)) : Optional.empty();
    }

    public boolean hasCallOfPoll() {
        return pollsReach;
    }

    /** The types of the actions that have run, and never made a call. */
    public List<String> listActionsWithoutCall() {
        return begun.stream().filter(type -> !reaching.contains(type)).toList();
    }
}
