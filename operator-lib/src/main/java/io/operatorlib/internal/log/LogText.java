package io.operatorlib.internal.log;

import java.util.Collections;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/** Escapes the parts of a log entry as JSON does, so that a user's text can neither begin a line nor end a quoted value. It first conceals what the {@link LogScope} asks for. */
final class LogText {
    private static final String PLACEHOLDER = "{}";

    private LogText() {}

    /** The first arguments of a pattern, as texts without line breaks. Numbers stay numbers, for backends that write JSON. */
    static @Nullable Object[] escapeArguments(String pattern, @Nullable Object[] arguments, int count) {
        @Nullable Object[] escaped = new Object[count];
        int place = -1;
        for (int i = 0; i < count; i++) {
            place = pattern.indexOf(PLACEHOLDER, place + 1);
            boolean quoted = pattern.startsWith("\"", place - 1);
            Object argument = arguments[i];
            escaped[i] = argument == null || argument instanceof Number || argument instanceof Boolean
                    ? argument
                    : escape(LogScope.conceal(format(argument)), quoted);
        }
        return escaped;
    }

    private static String format(Object argument) {
        return argument instanceof String text
                ? text
                : MessageFormatter.arrayFormat(PLACEHOLDER, new Object[] {argument}, null)
                        .getMessage();
    }

    /** @param quoted whether the text stands between quotation marks, so that its own and its backslashes need an escape too */
    static String escape(String text, boolean quoted) {
        int plain = 0;
        while (plain < text.length() && !needsEscape(text.charAt(plain), quoted)) {
            plain++;
        }
        if (plain == text.length()) {
            return text;
        }
        var escaped = new StringBuilder().append(text, 0, plain);
        for (int i = plain; i < text.length(); i++) {
            char each = text.charAt(i);
            if (needsEscape(each, quoted)) {
                escaped.append('\\').append(nameOf(each));
            } else {
                escaped.append(each);
            }
        }
        return escaped.toString();
    }

    /** Control characters also move a terminal's cursor, and some viewers break lines at U+2028 and U+2029. */
    private static boolean needsEscape(char each, boolean quoted) {
        return Character.isISOControl(each)
                || each == 0x2028
                || each == 0x2029
                || (quoted && (each == '"' || each == '\\'));
    }

    private static String nameOf(char each) {
        return switch (each) {
            case '\n' -> "n";
            case '\r' -> "r";
            case '\t' -> "t";
            case '"', '\\' -> String.valueOf(each);
            default -> "u" + HexFormat.of().toHexDigits(each);
        };
    }

    /** The exception itself, or a copy with the same stack traces if a message in it needs an escape or has to be concealed. */
    static Throwable escapeMessages(Throwable thrown) {
        return isPlain(thrown, newIdentitySet()) ? thrown : copy(thrown, newIdentitySet());
    }

    /** Causes can form a circle. */
    private static Set<Throwable> newIdentitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    private static boolean isPlain(@Nullable Throwable thrown, Set<Throwable> seen) {
        if (thrown == null || !seen.add(thrown)) {
            return true;
        }
        // backends print either of the two
        String texts = thrown + " " + thrown.getMessage();
        boolean plain = escape(LogScope.conceal(texts), false).equals(texts) && isPlain(thrown.getCause(), seen);
        for (Throwable suppressed : thrown.getSuppressed()) {
            plain = plain && isPlain(suppressed, seen);
        }
        return plain;
    }

    private static Throwable copy(Throwable thrown, Set<Throwable> seen) {
        seen.add(thrown);
        Throwable cause = thrown.getCause();
        var copy = new EscapedException(
                escape(LogScope.conceal(thrown.toString()), false),
                cause == null || seen.contains(cause) ? null : copy(cause, seen));
        copy.setStackTrace(thrown.getStackTrace());
        for (Throwable suppressed : thrown.getSuppressed()) {
            if (!seen.contains(suppressed)) {
                copy.addSuppressed(copy(suppressed, seen));
            }
        }
        return copy;
    }

    /** Stands for an exception in the log. Its message begins with the class of the original. */
    private static final class EscapedException extends Exception {
        private static final long serialVersionUID = 1;

        EscapedException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
