package compatibility.releases;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The differences from the last release that are wanted. Each paragraph has the wrong result, the reason why no plausible program
 * relied on it, the programs, and their differences:
 *
 * <pre>
 * Corrected: a withdrawn RoleBinding stayed while an unrelated part waited.
 * Nobody relied on it: the binding went at an unknown later time anyway.
 *   in waiting:.* prune
 *     edited rolebindings/.*: was present, is absent
 * </pre>
 *
 * Both are regular expressions. The first is searched in the program, and the second must match a whole {@link Difference#text}.
 * A difference behind the word {@code from} also allows its consequences: all others of that program, from that phase on.
 */
record Corrections(List<Entry> entries) {
    private static final String JUSTIFICATION = "Nobody relied on it: ";

    record Entry(int line, Pattern programs, Pattern text, boolean hasConsequences) {
        boolean allows(Difference difference) {
            return programs.matcher(difference.program()).find()
                    && text.matcher(difference.text()).matches();
        }

        @Override
        public String toString() {
            return "line " + line + ": " + text;
        }
    }

    static Corrections parse(String file) {
        List<Entry> entries = new ArrayList<>();
        boolean hasReason = false;
        boolean isJustified = false;
        Pattern programs = null;
        int number = 0;
        for (String line : file.replace("\uFEFF", "").lines().toList()) {
            number++;
            String text = line.strip();
            if (text.startsWith("#")) {
                continue;
            }
            if (text.isEmpty()) {
                hasReason = false;
                isJustified = false;
                programs = null;
            } else if (!hasReason) {
                hasReason = line.matches("Corrected: \\S.*");
                if (!hasReason) {
                    throw refuse(number, "begin the paragraph with 'Corrected: ' and the wrong result");
                }
            } else if (text.startsWith(JUSTIFICATION)) {
                isJustified = true;
            } else if (Character.isWhitespace(line.charAt(0))) {
                if (text.startsWith("in ")) {
                    programs = compile(number, text.substring("in ".length()));
                } else if (programs == null) {
                    throw refuse(number, "first name the programs, as in '  in waiting:.* prune'");
                } else if (!isJustified) {
                    throw refuse(
                            number,
                            "first say why no plausible program relied on the former result, after '" + JUSTIFICATION
                                    + "'");
                } else {
                    entries.add(new Entry(
                            number,
                            programs,
                            compile(number, text.replaceFirst("^from ", "")),
                            text.startsWith("from ")));
                }
            }
        }
        return new Corrections(entries);
    }

    /** @param differences those of one program, in the order of its phases */
    List<Difference> findUnlisted(List<Difference> differences) {
        List<String> diverging = differences.stream()
                .filter(difference ->
                        entries.stream().anyMatch(entry -> entry.hasConsequences() && entry.allows(difference)))
                .map(Difference::phase)
                .toList();
        return differences.stream()
                .takeWhile(difference -> !diverging.contains(difference.phase()))
                .filter(difference -> entries.stream().noneMatch(entry -> entry.allows(difference)))
                .toList();
    }

    List<Entry> findUnused(List<Difference> differences) {
        return entries.stream()
                .filter(entry -> differences.stream().noneMatch(entry::allows))
                .toList();
    }

    private static Pattern compile(int line, String expression) {
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw refuse(line, "correct the regular expression: " + e.getDescription());
        }
    }

    private static IllegalArgumentException refuse(int line, String advice) {
        return new IllegalArgumentException("corrections.txt, line " + line + ": " + advice);
    }
}
