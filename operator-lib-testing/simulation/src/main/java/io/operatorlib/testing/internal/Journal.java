package io.operatorlib.testing.internal;

import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The effects of an operator by the names of their plan steps, between the faults and edits of a run. A report shows an
 * excerpt. The journal is no part of the {@link EventLog}, and does not influence the run.
 */
public final class Journal {
    /** The beginning of the name of a step that runs an external action. */
    public static final String ACTION = StepName.ofAction("").text();

    /** Entries before a fault: the plan that it interrupted. */
    private static final int BEFORE = 4;

    /** Entries after a fault, and at the end of the run: about two plans. */
    private static final int AFTER = 8;

    /** Entries around faults in one report: about a screen. */
    private static final int MOST = 36;

    /** The names in a line that sums up. */
    private static final int NAMED = 4;

    /** An action's name has all its fields, and can fill a screen. */
    private static final int WIDEST = 240;

    private enum Type {
        WRITE,
        EXTERNAL,
        FAULT,
        NOTE
    }

    /** One line. */
    public static final class Entry {
        private final long nanos;
        private final Type type;
        private final String what;
        private String step = "";
        private int number;
        private String problem = "";

        private Entry(long nanos, Type type, String what) {
            this.nanos = nanos;
            this.type = type;
            this.what = what;
        }

        /** Records why the effect did not take place; empty if it did. */
        public void setProblem(String why) {
            problem = why;
        }

        private String call() {
            return type == Type.WRITE ? what.replaceFirst("[?][{].*", "") : what;
        }

        private String name() {
            return step.isEmpty() ? call() : step + ": " + call();
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    private final List<Entry> effects = new ArrayList<>();
    private final List<String> actions = new ArrayList<>();

    /** The effects on external systems, and each action until it has one or reads such a system. */
    private final List<Entry> calls = new ArrayList<>();

    /** The last action of each resource. */
    private final Map<String, Entry> running = new HashMap<>();

    private final GeneratedValues generated = new GeneratedValues();
    private final OperatorErrors errors = new OperatorErrors(generated);
    private final SimulatedWork simulated = new SimulatedWork();

    public SimulatedWork simulated() {
        return simulated;
    }

    /** What the operator has thrown, and what was refused. */
    public OperatorErrors errors() {
        return errors;
    }

    /** The values that reports must not show. */
    public GeneratedValues generated() {
        return generated;
    }

    /** Adds an effect that an actor of the operator is about to have. */
    public Entry addEffect(long nanos, String step, String resource, String what, boolean external) {
        var entry = new Entry(nanos, external ? Type.EXTERNAL : Type.WRITE, what);
        entries.add(entry);
        effects.add(entry);
        entry.step = step.isEmpty() ? "" : step + " for " + resource;
        entry.number = effects.size();
        entry.problem = "not sent";
        if (external) {
            calls.remove(running.remove(resource));
            calls.add(entry);
        }
        return entry;
    }

    /** An action that reads a simulated system would also write to it, so only its effects count. */
    public void addRead(String step, String resource) {
        if (step.startsWith(ACTION)) {
            calls.remove(running.remove(resource));
        }
    }

    public void addNote(long nanos, String what, boolean fault) {
        entries.add(new Entry(nanos, fault ? Type.FAULT : Type.NOTE, what));
    }

    public void addStep(String step, String resource) {
        running.remove(resource);
        if (step.startsWith(ACTION)) {
            actions.add(step);
            if (!step.equals(ACTION + Step.RecordExternal.WORK)) {
                simulated.addAction(step);
                var action = new Entry(0, Type.EXTERNAL, shorten(step));
                running.put(resource, action);
                calls.add(action);
            }
        }
    }

    /** The external actions that plans have begun so far, whatever their handlers have called. */
    public List<String> actions() {
        return actions.stream().map(this::shorten).toList();
    }

    /** The number of effects so far. */
    public int size() {
        return effects.size();
    }

    /** The step of an effect, which is counted from 1; empty if it has none. */
    public String stepOf(int effect) {
        return effect > size() ? "" : shorten(effects.get(effect - 1).step);
    }

    /**
     * The successful calls to external systems so far. A handler can run a command, or call a fake without telling the simulation, so an
     * action without such a call counts too.
     */
    public List<String> listCalls() {
        return calls.stream()
                .filter(entry -> entry.problem.isEmpty())
                .map(entry -> generated.conceal(entry.what))
                .toList();
    }

    /** The most frequent effects after that many, with their numbers. */
    public String summarizeAfter(int skipped) {
        return count(effects.subList(skipped, size()), Entry::name).entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(NAMED)
                .map(one -> one.getValue() + " times " + one.getKey())
                .collect(Collectors.joining("; "));
    }

    private Map<String, Integer> count(List<Entry> some, Function<Entry, String> name) {
        var counts = new LinkedHashMap<String, Integer>();
        some.stream()
                .filter(entry -> entry.number > 0 && entry.problem.isEmpty())
                .forEach(entry -> counts.merge(shorten(name.apply(entry)), 1, Integer::sum));
        return counts;
    }

    /** A line with the steps that had fewer effects than without faults; none if there are no such steps. */
    public List<String> describeOmitted(Journal faultFree) {
        Map<String, Integer> own = countSteps();
        var omitted = new ArrayList<String>();
        faultFree.countSteps().forEach((name, usual) -> {
            int actual = own.getOrDefault(name, 0);
            if (actual < usual) {
                omitted.add(name + " (" + actual + " of " + usual + ")");
            }
        });
        return omitted.isEmpty()
                ? List.of()
                : List.of("omitted, compared with the run without faults: "
                        + omitted.stream().limit(NAMED).collect(Collectors.joining("; "))
                        + (omitted.size() > NAMED ? "; and " + (omitted.size() - NAMED) + " more" : ""));
    }

    /** How often a status or an Event is written depends on timing. */
    private Map<String, Integer> countSteps() {
        return count(
                effects.stream()
                        .filter(entry -> !entry.call().matches("[A-Z]+ /.*/(status|events(/[^/]+)?)"))
                        .toList(),
                entry -> entry.step.isEmpty() ? entry.call() : entry.step);
    }

    /** The lines around the first faults and at the end, under a heading. */
    public List<String> excerpt() {
        var shown = new BitSet();
        for (int i = 0; i < entries.size() && shown.cardinality() < MOST; i++) {
            if (entries.get(i).type == Type.FAULT) {
                shown.set(Math.max(0, i - BEFORE), Math.min(entries.size(), i + 1 + AFTER));
            }
        }
        shown.set(Math.max(0, entries.size() - (shown.isEmpty() ? MOST : AFTER)), entries.size());
        var lines = new ArrayList<>(List.of("writes and external effects (simulated seconds, number, step, call):"));
        int next = 0;
        for (int i : shown.stream().toArray()) {
            if (i > next) {
                lines.add("  " + (i - next) + " not shown");
            }
            lines.add(format(entries.get(i)));
            next = i + 1;
        }
        return lines;
    }

    private String format(Entry entry) {
        String mark = entry.type == Type.FAULT ? ">>>" : entry.number == 0 ? "" : String.valueOf(entry.number);
        return String.format(
                Locale.ROOT,
                "%10.3f %4s  %s%s",
                entry.nanos / 1e9,
                mark,
                shorten(LongNames.shortenIn(generated.conceal(entry.name()))),
                entry.problem.isEmpty() ? "" : " (" + entry.problem + ")");
    }

    private String shorten(String text) {
        String line = generated.conceal(text).replace('\n', ' ');
        return line.length() > WIDEST ? line.substring(0, WIDEST) + "..." : line;
    }
}
