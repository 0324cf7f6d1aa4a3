package catalogue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Judges the stored failures by the criteria of each {@link Bug}. */
final class Score {
    /** As much of a failure as a reader sees at a glance. */
    private static final int FIRST_LINES = 10;

    /** What crash-test says when it has run out of time, or has tested too little. */
    private static final String NO_VERDICT = "The test is incomplete";

    private enum Verdict {
        EXPLAINED("found, and the cause is named"),
        FOUND("found, but the cause is not named"),
        UNRELATED("missed: red for another reason"),
        MISSED("missed"),
        GREEN("repaired twin: green"),
        FALSE_ALARM("repaired twin: FALSE ALARM"),
        NOT_RUN("not run");

        final String text;

        Verdict(String text) {
            this.text = text;
        }
    }

    private Score() {}

    /** A line for each variant, and the totals. */
    static String describe(Results results) throws IOException {
        var text = new StringBuilder();
        var verdicts = new ArrayList<Verdict>();
        for (Variant variant : Variant.all()) {
            Verdict verdict = judge(variant, results);
            verdicts.add(verdict);
            if (verdict != Verdict.NOT_RUN) {
                text.append("%-8s %-26s %s%n".formatted(variant.framework(), variant.name(), verdict.text));
            }
        }
        int explained = Collections.frequency(verdicts, Verdict.EXPLAINED);
        return text
                + "found: %d of %d; cause named: %d; twins with a false alarm: %d of %d; not run: %d"
                        .formatted(
                                explained + Collections.frequency(verdicts, Verdict.FOUND),
                                Bug.values().length,
                                explained,
                                Collections.frequency(verdicts, Verdict.FALSE_ALARM),
                                Bug.Host.values().length,
                                Collections.frequency(verdicts, Verdict.NOT_RUN));
    }

    private static Verdict judge(Variant variant, Results results) throws IOException {
        var twin = new Variant(variant.host(), null);
        if (!results.has(variant) || !results.has(twin)) {
            return Verdict.NOT_RUN;
        }
        List<Results.Failure> failures = results.read(variant);
        Bug bug = variant.bug();
        if (bug == null) {
            return failures.isEmpty() ? Verdict.GREEN : Verdict.FALSE_ALARM;
        }
        List<String> redAnyway =
                results.read(twin).stream().map(Results.Failure::test).toList();
        return failures.stream()
                .filter(failure -> !redAnyway.contains(failure.test()))
                .map(Results.Failure::message)
                .filter(message -> !message.contains(NO_VERDICT) && mentions(message, bug.subject))
                .findFirst()
                .map(message -> message.lines().limit(FIRST_LINES).collect(Collectors.joining("\n")))
                .map(start ->
                        mentions(start, bug.subject) && mentions(start, bug.cause) ? Verdict.EXPLAINED : Verdict.FOUND)
                .orElse(failures.isEmpty() ? Verdict.MISSED : Verdict.UNRELATED);
    }

    private static boolean mentions(String text, String pattern) {
        return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).matcher(text).find();
    }
}
