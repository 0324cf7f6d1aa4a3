package io.operatorlib.testing.internal.local;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import picocli.CommandLine;

/** Parses the arguments of the test kit's programs. Of a repeated option, the last value counts. */
public final class CommandLines {
    private CommandLines() {}

    /**
     * Fills an object that has the annotations of picocli. {@code --help} prints the usage, and ends the process with the code 0.
     *
     * @throws IllegalArgumentException with the mistake and the usage in its message
     */
    public static <T> T parse(T options, String... arguments) {
        var parser = new CommandLine(options)
                .setOverwrittenOptionsAllowed(true)
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Duration.class, CommandLines::parseDuration);
        if (List.of(arguments).contains("--help")) {
            parser.usage(System.out, CommandLine.Help.Ansi.OFF);
            System.exit(0);
        }
        try {
            parser.parseArgs(arguments);
            return options;
        } catch (CommandLine.ParameterException e) {
            // picocli adds the signature of a setter to its message
            String mistake = (e.getCause() instanceof IllegalArgumentException cause ? cause : e).getMessage();
            throw new IllegalArgumentException(mistake + "\n" + parser.getUsageMessage(CommandLine.Help.Ansi.OFF), e);
        }
    }

    /** The same, but a mistake is printed and ends the process with the code 2. */
    public static <T> T parseOrExit(T options, String... arguments) {
        try {
            parse(options, arguments);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
        return options;
    }

    private static Duration parseDuration(String text) {
        try {
            Duration duration = Duration.parse(text);
            if (duration.isNegative()) {
                throw new IllegalArgumentException(text + " is negative: give a duration such as PT10S");
            }
            return duration;
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(text + " is no duration, such as PT10S or PT5M", e);
        }
    }
}
