package io.operatorlib.internal.json;

/**
 * Follows how deeply a JSON text nests, without parsing it. It takes characters or the bytes of UTF-8, and does not check the
 * syntax. For one text.
 */
final class Levels {
    private int open;
    private boolean inString;
    private boolean escaped;

    /** Takes the next character. Returns 1 if it opens an object or a list, -1 if it closes one, and otherwise 0. */
    int take(int character) {
        if (inString) {
            inString = escaped || character != '"';
            escaped = !escaped && character == '\\';
        } else if (character == '"') {
            inString = true;
        } else if (character == '{' || character == '[') {
            open++;
            return 1;
        } else if (character == '}' || character == ']') {
            open--;
            return -1;
        }
        return 0;
    }

    /** The number of objects and lists that are open. */
    int open() {
        return open;
    }

    boolean inString() {
        return inString;
    }
}
