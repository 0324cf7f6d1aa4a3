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
 * @param write for {@link FaultKind#MISSED_EVENTS}, only its step counts
 * @param occurrence which of the step's matching accepted writes, from 1, or {@link #LAST}
 */
public record Fault(FaultKind kind, Write write, int occurrence) {
    /** The last of a number of writes that depends on timing. */
    public static final int LAST = 0;

    private static final Pattern TEXT = Pattern.compile(
            "(\\S+)(?: (create|update|patch|delete|deletecollection) (\\S+) (.+?)(?: #([1-9]\\d{0,5}|last))?)? in step (\\d{1,5})");

    public static Fault missedEvents(int step) {
        return new Fault(FaultKind.MISSED_EVENTS, new Write(step, "", "", ""), 1);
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
                || (FaultKind.parse(match.group(1)) == FaultKind.MISSED_EVENTS) != (match.group(2) == null)) {
            throw new CannotTestException("'" + text
                    + "' is not a fault; write for example 'killed-after patch gadgets/status a #2 in step 1'"
                    + " or 'missed-events in step 2'");
        }
        int step = Integer.parseInt(match.group(6));
        return match.group(2) == null
                ? missedEvents(step)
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
        return kind.describe((kind == FaultKind.MISSED_EVENTS ? "" : "\"" + point() + "\" in ") + "step " + step());
    }

    /** The fault without its step and occurrence, which change when a scenario grows. */
    public String anywhere() {
        return kind + (kind == FaultKind.MISSED_EVENTS ? "" : " " + write);
    }

    private String point() {
        return write + (occurrence == 1 ? "" : occurrence == LAST ? " #last" : " #" + occurrence);
    }

    @Override
    public String toString() {
        return kind + (kind == FaultKind.MISSED_EVENTS ? "" : " " + point()) + " in step " + step();
    }
}
