package io.operatorlib.crashtest.internal.cli;

import io.operatorlib.testing.internal.local.ShellWords;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Writes the command line that replays one trial of a test.
 *
 * @param arguments those of the test
 * @param confidential whether they have variables or arguments for the operator. Any of those may be a secret, and reports
 *     get published, so the command is then not repeated.
 */
record ReplayCommand(List<String> arguments, String program, boolean confidential) {
    String write(String trial) {
        String only = "--only " + ShellWords.quote(trial);
        if (confidential) {
            return "your command with " + only;
        }
        var words = new ArrayList<>(List.of(ShellWords.quote(program), only));
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            if (word.equals("--only")) {
                rest.next();
            } else if (!word.startsWith("--only=")) {
                words.add(ShellWords.quote(word));
            }
        }
        return String.join(" ", words);
    }
}
