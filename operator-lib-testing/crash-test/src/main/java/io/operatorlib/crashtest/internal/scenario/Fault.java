package io.operatorlib.crashtest.internal.scenario;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault at one point of a run. Its text is the argument of {@code --only}.
 *
 * @param write for a kind that hits no write, only its step counts, and the kind and name of a deleted child
 * @param occurrence which of the step's matching accepted writes, from 1, or {@link #LAST}
 */
public record Fault(FaultKind kind, Write write, int occurrence) {
    /** The last of a number of writes that depends on timing. */
    public static final int LAST = 0;

    private static final Pattern TEXT = Pattern.compile(
            "(\\S+)(?: (create|update|patch|delete|deletecollection) (\\S+) (.+?)(?: #([1-9]\\d{0,5}|last))?| ([A-Z]\\w*)/(\\S+))? in step (\\d{1,5})");

    public static Fault missedEvents(int step) {
        return inStep(FaultKind.MISSED_EVENTS, step);
    }

    public static Fault inStep(FaultKind kind, int step) {
        return new Fault(kind, new Write(step, "", "", ""), 1);
    }

    public static Fault childDeleted(String kind, String name, int step) {
        return new Fault(FaultKind.CHILD_DELETED, new Write(step, "", kind, name), 1);
    }

    /** Parses what {@link #format} returns. */
    public static List<Fault> parse(String text) {
        return text.equals("none")
                ? List.of()
                : Stream.of(text.split(" \\+ ", -1)).map(Fault::parseOne).toList();
    }

    /** The faults of one run as text. */
    public static String format(List<Fault> faults) {
        return faults.isEmpty() ? "none" : faults.stream().map(Fault::toString).collect(Collectors.joining(" + "));
    }

    private static Fault parseOne(String text) {
        Matcher match = TEXT.matcher(text.strip());
        if (!match.matches()
                || FaultKind.parse(match.group(1)).hitsWrite() == (match.group(2) == null)
                || (FaultKind.parse(match.group(1)) == FaultKind.CHILD_DELETED) == (match.group(6) == null)) {
            throw new CannotTestException("'" + text
                    + "' is not a fault; write for example 'killed-after patch gadgets/status a #2 in step 1'"
                    + " or 'missed-events in step 2'");
        }
        int step = Integer.parseInt(match.group(8));
        if (match.group(6) != null) {
            return childDeleted(match.group(6), match.group(7), step);
        }
        return match.group(2) == null
                ? inStep(FaultKind.parse(match.group(1)), step)
                : new Fault(
                        FaultKind.parse(match.group(1)),
                        new Write(step, match.group(2), match.group(3), match.group(4)),
                        "last".equals(match.group(5)) ? LAST : Integer.parseInt(Objects.toString(match.group(5), "1")));
    }

    public int step() {
        return write.step();
    }

    /** What happened, as a clause. */
    public String describe() {
        return kind.describe((target().isEmpty() ? "" : "\"" + point() + (kind.hitsWrite() ? "\" in " : "\" after "))
                + "step " + step());
    }

    /** The fault without its step and occurrence, which change when a scenario grows. */
    public String anywhere() {
        return (kind + " " + target()).strip();
    }

    private String target() {
        if (kind == FaultKind.CHILD_DELETED) {
            return write.resource() + "/" + write.name();
        }
        return kind.hitsWrite() ? write.toString() : "";
    }

    private String point() {
        return target() + (occurrence == 1 ? "" : occurrence == LAST ? " #last" : " #" + occurrence);
    }

    @Override
    public String toString() {
        return (kind + " " + point()).strip() + " in step " + step();
    }
}
