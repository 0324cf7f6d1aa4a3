package io.operatorlib.internal.yaml;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * The scanner's position in a text. SnakeYAML's own reader copies the current word for each 1,024 characters that it reads, so a
 * long value takes quadratic time. This reader copies nothing. The scanner counts in code points; an offset counts in chars.
 */
final class TextCursor extends StreamReader {
    private static final String NAME = "text";
    private static final String LINE_BREAKS = "\n\u0085\u2028\u2029";
    private static final int BYTE_ORDER_MARK = 0xFEFF;

    /** A mark quotes nothing, because the line may contain a secret. */
    private static final int[] NO_SNIPPET = {};

    private final String text;
    private int offset;
    private int index;
    private int documentStart;
    private int line;
    private int column;

    // where the scanner last looked ahead; it will look next to that place
    private int aheadOffset;
    private int aheadIndex;

    TextCursor(String text) {
        super("");
        this.text = text;
    }

    /** The code point at an offset; 0 at the end. */
    private int read(int at) {
        if (at == text.length()) {
            return 0;
        }
        int codePoint = text.codePointAt(at);
        if (!isPrintable(codePoint)) {
            throw new ReaderException(NAME, at, codePoint, "special characters are not allowed");
        }
        return codePoint;
    }

    private int findOffset(int distance) {
        while (aheadIndex < index + distance && aheadOffset < text.length()) {
            aheadOffset += Character.charCount(read(aheadOffset));
            aheadIndex++;
        }
        while (aheadIndex > index + distance) {
            aheadOffset -= Character.charCount(text.codePointBefore(aheadOffset));
            aheadIndex--;
        }
        return aheadOffset;
    }

    @Override
    public int peek() {
        return read(offset);
    }

    @Override
    public int peek(int distance) {
        return read(findOffset(distance));
    }

    @Override
    public String prefix(int length) {
        return text.substring(offset, findOffset(length));
    }

    /** The scanner calls this only within a line. */
    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        offset += prefix.length();
        index += length;
        column += length;
        return prefix;
    }

    @Override
    public void forward() {
        forward(1);
    }

    @Override
    public void forward(int length) {
        for (int i = 0; i < length && offset < text.length(); i++) {
            int passed = peek();
            offset += Character.charCount(passed);
            index++;
            if (LINE_BREAKS.indexOf(passed) >= 0 || (passed == '\r' && offset < text.length() && peek() != '\n')) {
                line++;
                column = 0;
            } else if (passed != BYTE_ORDER_MARK) {
                column++;
            }
        }
    }

    @Override
    public Mark getMark() {
        return new Mark(NAME, index, line, column, NO_SNIPPET, 0);
    }

    @Override
    public int getIndex() {
        return index;
    }

    @Override
    public int getLine() {
        return line;
    }

    @Override
    public int getColumn() {
        return column;
    }

    @Override
    public int getDocumentIndex() {
        return index - documentStart;
    }

    @Override
    public void resetDocumentIndex() {
        documentStart = index;
    }
}
