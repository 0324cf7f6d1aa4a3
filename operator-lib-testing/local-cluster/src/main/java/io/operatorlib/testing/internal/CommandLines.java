package io.operatorlib.testing.internal;

import picocli.CommandLine;

/** Parses the arguments of the test kit's programs. Of a repeated option, the last value counts. */
public final class CommandLines {
    private CommandLines() {}

    /**
     * Fills an object that has the annotations of picocli.
     *
     * @throws IllegalArgumentException with the mistake and the usage in its message
     */
    public static <T> T parse(T options, String... arguments) {
        var parser = new CommandLine(options).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false);
        try {
            parser.parseArgs(arguments);
            return options;
        } catch (CommandLine.ParameterException e) {
            // picocli adds the signature of a setter to its message
            String mistake = (e.getCause() instanceof IllegalArgumentException cause ? cause : e).getMessage();
            throw new IllegalArgumentException(mistake + "\n" + parser.getUsageMessage(CommandLine.Help.Ansi.OFF), e);
        }
    }
}
