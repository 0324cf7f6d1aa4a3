package io.operatorlib.crashtest.internal.cli;

import io.operatorlib.testing.internal.local.ShellWords;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the command line that replays one trial of a test.
 *
 * @param arguments those of the test
 * @param environment the variables of {@code crash-test}, in which CI systems pass their secrets
 */
record ReplayCommand(List<String> arguments, String program, Map<String, String> environment) {
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)(--env=)?([A-Za-z_]\\w*)=(.+)");

    String write(String trial) {
        var words = new ArrayList<>(List.of(ShellWords.quote(program), "--only", ShellWords.quote(trial)));
        boolean isForOperator = false;
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            isForOperator |= word.equals("--");
            if (!isForOperator && word.equals("--only")) {
                rest.next();
            } else if (isForOperator || !word.startsWith("--only=")) {
                words.add(quote(word));
            }
        }
        return String.join(" ", words);
    }

    /** Reports get published, so a variable that the user has passed on, as in {@code --env TOKEN="$TOKEN"}, gets that form back. */
    private String quote(String word) {
        Matcher assignment = ASSIGNMENT.matcher(word);
        return assignment.matches() && assignment.group(3).equals(environment.get(assignment.group(2)))
                ? word.substring(0, assignment.start(3)) + "\"$" + assignment.group(2) + "\""
                : ShellWords.quote(word);
    }
}
