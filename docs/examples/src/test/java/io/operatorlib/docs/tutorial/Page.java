package io.operatorlib.docs.tutorial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A page as a list of the actions that its reader takes.
 *
 * <ul>
 *   <li>A block of {@code sh} is run; the block of {@code text} after it is its output.
 *   <li>{@code sh terminal=NAME}: in a terminal of that name, where it keeps running. The previous command there is ended.
 *   <li>A line that begins {@code Press Ctrl-C in the NAME's terminal} ends that terminal's command.
 *   <li>{@code sh clone}: in a clone of the project.
 *   <li>A block of anything else after a line that ends with a path in back ticks and a colon is written to that file.
 *   <li>A block of {@code diff} there edits the file instead. Lines of {@code @@} separate its hunks.
 * </ul>
 */
record Page(Path file, List<Action> actions) {
    private static final Pattern FENCE = Pattern.compile("```(\\w+)? ?(\\S+)?");
    private static final Pattern INTO_FILE = Pattern.compile(".*`([\\w./-]+\\.\\w+)`[^`]*:");

    private static final Pattern CTRL_C = Pattern.compile("Press Ctrl-C in the (\\w+)'s terminal.*");

    /** An action of the reader. */
    sealed interface Action {}

    /**
     * Runs commands, and compares their output.
     *
     * @param output the output on the page; null if there is none
     */
    record Type(String commands, @Nullable String output) implements Action {}

    /** Starts commands that keep running in a terminal of their own, and waits for the output on the page. */
    record Start(String terminal, String commands, String output) implements Action {}

    /** Ends a terminal's command. */
    record End(String terminal) implements Action {}

    /** Runs commands in a clone of the project. */
    record InClone(String commands) implements Action {}

    /** Writes a file. */
    record Write(String path, String text) implements Action {}

    /** Replaces lines that occur once in a file. */
    record Edit(String path, String before, String after) implements Action {
        static Edit of(String path, String hunk) {
            return new Edit(path, keepLines(hunk, "+"), keepLines(hunk, "-"));
        }

        private static String keepLines(String hunk, String exceptMarked) {
            return hunk.lines()
                    .filter(line -> !line.startsWith(exceptMarked))
                    .map(line -> line.substring(1) + "\n")
                    .collect(Collectors.joining());
        }
    }

    static Page read(Path file) throws IOException {
        return read(file, UnaryOperator.identity());
    }

    /** @param edit changes each line first */
    static Page read(Path file, UnaryOperator<String> edit) throws IOException {
        var actions = new ArrayList<Action>();
        String before = "";
        var lines = Files.readAllLines(file).stream().map(edit).toList().listIterator();
        while (lines.hasNext()) {
            String line = lines.next();
            Matcher fence = FENCE.matcher(line);
            if (fence.matches()) {
                var text = new StringBuilder();
                for (String next = lines.next(); !next.equals("```"); next = lines.next()) {
                    text.append(next).append('\n');
                }
                add(actions, fence, text.toString(), before);
                before = "";
            } else if (!line.isBlank()) {
                Matcher end = CTRL_C.matcher(line);
                if (end.matches()) {
                    actions.add(new End(end.group(1)));
                }
                before = line;
            }
        }
        return new Page(file, actions);
    }

    /** The page without the steps in a clone. */
    Page withoutClone() {
        return new Page(
                file,
                actions.stream().filter(action -> !(action instanceof InClone)).toList());
    }

    private static void add(List<Action> actions, Matcher fence, String text, String before) {
        String language = fence.group(1) == null ? "" : fence.group(1);
        String where = fence.group(2) == null ? "" : fence.group(2);
        Matcher path = INTO_FILE.matcher(before);
        if (language.equals("text")) {
            int last = actions.size() - 1;
            actions.set(last, shown(actions.get(last), text));
        } else if (language.equals("sh") && where.equals("clone")) {
            actions.add(new InClone(text));
        } else if (language.equals("sh") && where.startsWith("terminal=")) {
            actions.add(new Start(where.substring("terminal=".length()), text, ""));
        } else if (language.equals("sh")) {
            actions.add(new Type(text, null));
        } else if (language.equals("diff") && path.matches()) {
            for (String hunk : text.split("(?m)^@@\n", -1)) {
                actions.add(Edit.of(path.group(1), hunk));
            }
        } else if (path.matches()) {
            actions.add(new Write(path.group(1), text));
        }
    }

    private static Action shown(Action action, String output) {
        return switch (action) {
            case Type(String commands, String _) -> new Type(commands, output);
            case Start(String terminal, String commands, String _) -> new Start(terminal, commands, output);
            case End _, InClone _, Write _, Edit _ ->
                throw new IllegalArgumentException("nothing was typed that could print this: " + output);
        };
    }
}
