package io.operatorlib.crashtest.internal.search;

import io.operatorlib.crashtest.internal.run.ResourceStatus;
import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.run.StepObjects;
import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.FaultKind;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.testing.internal.state.ObjectId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Derives the faults to try from the writes of earlier runs. */
final class FaultPoints {
    /** More repetitions of one write in one step are periodic work, or more of the same. */
    static final int MAX_OCCURRENCES = 5;

    /** The second fault of a pair. These end by themselves, so they combine with any first one. */
    private static final Set<FaultKind> SECOND = EnumSet.of(
            FaultKind.KILLED_AFTER,
            FaultKind.KILLED_BEFORE,
            FaultKind.REPLY_LOST,
            FaultKind.CONFLICT,
            FaultKind.SERVER_ERROR);

    /** These keep a write from being stored, and bring no event that would cause another reconcile. */
    private static final Set<FaultKind> AT_LAST = EnumSet.of(FaultKind.KILLED_BEFORE, FaultKind.SERVER_ERROR);

    private final Scenario scenario;
    private final List<RunResult> references;
    private final List<Set<String>> names;

    FaultPoints(Scenario scenario, List<RunResult> references) {
        this.scenario = scenario;
        this.references = references;
        this.names = references.stream()
                .map(run -> run.writes().stream()
                        .map(write -> ObjectId.namePattern(write.name()))
                        .collect(Collectors.toSet()))
                .toList();
    }

    /** Each fault at each write that all fault-free runs made. */
    List<List<Fault>> singles() {
        var faults = new LinkedHashSet<>(faultsAt(references.get(0).writes(), 0));
        references.forEach(run -> faults.retainAll(new HashSet<>(faultsAt(run.writes(), 0))));
        faults.addAll(atLastWrites(faults));
        if (references.stream().noneMatch(run -> run.activity().acceptsStaleLists())) {
            faults.removeIf(fault -> fault.kind() == FaultKind.STALE_RESTART);
        }
        if (scenario.faults().contains(FaultKind.MISSED_EVENTS)) {
            IntStream.rangeClosed(1, scenario.steps().size()).forEach(step -> faults.add(Fault.missedEvents(step)));
        }
        var actions = new ArrayList<>(userActions(references.get(0)));
        references.forEach(run -> actions.retainAll(userActions(run)));
        faults.addAll(actions);
        return faults.stream().map(List::of).toList();
    }

    /** None follow a step that leaves a pod or a Job in a state that would not come again. */
    private List<Fault> userActions(RunResult run) {
        var actions = new ArrayList<Fault>();
        for (int step = 1; step <= scenario.steps().size(); step++) {
            Step played = scenario.steps().get(step - 1);
            if (!played.applies() && !played.deletes() && played.action() != Step.Action.DELETE_CHILD) {
                break;
            }
            var objects = new StepObjects(scenario, run.snapshots(), run.activity(), step);
            actions.add(Fault.inStep(FaultKind.RESTARTED, step));
            if (!objects.edited().isEmpty()) {
                actions.add(Fault.inStep(FaultKind.EDIT_REVERTED, step));
                actions.add(Fault.inStep(FaultKind.EDIT_REFUSED, step));
            }
            if (objects.resources().stream().noneMatch(ResourceStatus::isFailed)) {
                actions.addAll(onWorkingResources(objects, step));
            }
        }
        var deleted = new HashSet<String>();
        return actions.stream()
                .filter(action -> scenario.faults().contains(action.kind()) && scenario.allows(action))
                .filter(action -> action.kind() != FaultKind.CHILD_DELETED || deleted.add(action.anywhere()))
                .toList();
    }

    private static List<Fault> onWorkingResources(StepObjects objects, int step) {
        var actions = new ArrayList<Fault>();
        if (!objects.resources().isEmpty()) {
            actions.add(Fault.inStep(FaultKind.RECREATED, step));
        }
        objects.restorable().stream()
                .map(ObjectId::patternOf)
                .forEach(child -> actions.add(Fault.childDeleted(child.kind(), child.name(), step)));
        if (!objects.copies(false).isEmpty()) {
            actions.add(Fault.inStep(FaultKind.COPIED, step));
        }
        if (!objects.copies(true).isEmpty()) {
            actions.add(Fault.inStep(FaultKind.COPIED_TO_NAMESPACE, step));
        }
        return actions;
    }

    /** No later write repairs the last one. It needs faults of its own where the numbered ones may miss it. */
    private List<Fault> atLastWrites(Set<Fault> numbered) {
        return numbered.stream()
                .filter(fault -> fault.occurrence() == 1 && AT_LAST.contains(fault.kind()))
                .filter(fault -> references.stream()
                        .anyMatch(run -> !numbered.contains(new Fault(
                                fault.kind(), fault.write(), run.activity().count(fault.write())))))
                .map(fault -> new Fault(fault.kind(), fault.write(), Fault.LAST))
                .toList();
    }

    /** Pairs whose second fault hits the recovery from the first, in the same step. */
    List<List<Fault>> pairs(Fault first, RunResult run) {
        if (first.kind() == FaultKind.STALE_RESTART
                || first.kind().isUserAction()
                || first.kind() == FaultKind.KILLED_THEN_DELETED) {
            return List.of();
        }
        boolean delivered = !EnumSet.of(
                        FaultKind.KILLED_BEFORE, FaultKind.SERVER_ERROR, FaultKind.OUTAGE, FaultKind.MISSED_EVENTS)
                .contains(first.kind());
        return faultsAt(run.writes(), run.writesBeforeFault() + (delivered ? 1 : 0)).stream()
                .filter(second -> second.step() == first.step() && SECOND.contains(second.kind()))
                .map(second -> List.of(first, second))
                .toList();
    }

    private List<Fault> faultsAt(List<Write> writes, int from) {
        var faults = new ArrayList<Fault>();
        for (int i = from; i < writes.size(); i++) {
            String name = ObjectId.namePattern(writes.get(i).name());
            Write write = writes.get(i).named(names.stream().allMatch(run -> run.contains(name)) ? name : "*");
            int occurrence = (int) writes.subList(0, i + 1).stream()
                    .filter(write::matches)
                    .limit(MAX_OCCURRENCES + 1)
                    .count();
            for (FaultKind kind : scenario.faults()) {
                var fault = new Fault(kind, write, occurrence);
                if (kind.hitsWrite()
                        && occurrence <= (kind == FaultKind.OUTAGE ? 1 : MAX_OCCURRENCES)
                        && scenario.allows(fault)) {
                    faults.add(fault);
                }
            }
        }
        return faults;
    }
}
