package io.operatorlib.internal.yaml;

import java.util.function.Supplier;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.Token;

/**
 * SnakeYAML's scanner, with tabs between tokens. YAML allows them everywhere but in the indentation of a block, and
 * SnakeYAML stops at each. It has not changed its state then, so it can go on behind the tab.
 */
final class TabScanner implements Scanner {
    private final StreamReader reader;
    private final Scanner scanner;
    /** The length of the white space with which each line begins. */
    private final int[] indentation;

    private int openBrackets;

    TabScanner(String text, LoaderOptions options) {
        reader = new StreamReader(text);
        scanner = new ScannerImpl(reader, options);
        indentation = text.lines()
                .mapToInt(line -> line.length() - line.stripLeading().length())
                .toArray();
    }

    private <T> T skippingTabs(Supplier<T> step) {
        boolean drained = false;
        while (true) {
            try {
                return step.get();
            } catch (ScannerException e) {
                if (reader.peek() != '\t' || !"while scanning for the next token".equals(e.getContext())) {
                    throw e;
                }
                boolean indents =
                        reader.getLine() < indentation.length && reader.getColumn() < indentation[reader.getLine()];
                if (!indents || openBrackets > 0) {
                    reader.forward();
                } else if (drained) {
                    // without its cause, which quotes the line
                    throw new IllegalArgumentException("line " + (reader.getLine() + 1)
                            + ": it is not valid YAML: indent with spaces, not with tabs");
                } else {
                    drained = true; // an opening bracket may be among the tokens that were scanned ahead
                }
            }
        }
    }

    @Override
    public boolean checkToken(Token.ID... choices) {
        return skippingTabs(() -> scanner.checkToken(choices));
    }

    @Override
    public Token peekToken() {
        return skippingTabs(scanner::peekToken);
    }

    @Override
    public Token getToken() {
        Token token = scanner.getToken();
        switch (token.getTokenId()) {
            case FlowMappingStart, FlowSequenceStart -> openBrackets++;
            case FlowMappingEnd, FlowSequenceEnd -> openBrackets--;
            default -> {}
        }
        return token;
    }

    @Override
    public void resetDocumentIndex() {
        scanner.resetDocumentIndex();
    }
}
