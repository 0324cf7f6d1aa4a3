package io.operatorlib.internal.kube;

import java.util.regex.Pattern;

/**
 * Removes the rejected values from the messages of the API server's validation, which have the form {@code Invalid value:
 * VALUE: what is wrong}. For an immutable pod template the value is the whole template: kilobytes that hide the cause, with
 * the values of its variables, which the readers of a condition or a log may not be allowed to see.
 */
final class RejectedValues {
    private static final String INVALID = "Invalid value: ";

    /** A name, a number or a quantity of up to this length helps to find the mistake, and stays. */
    private static final int LONGEST_KEPT = 100;

    /** Fields whose values are content, however short. */
    private static final Pattern CONTENT = Pattern.compile("patch|(data|stringData|binaryData)\\[.*|.*\\.value");

    /**
     * Words in the place of the value: Kubernetes 1.37 shows no value when an object or a list breaks a validation rule. In a value,
     * a space stands only inside quotes or brackets, or in Go's {@code interface {}}.
     */
    private static final Pattern WORDS = Pattern.compile("(\"[^\"\\\\]*+\"|[^\"{\\[ ][^\"{ ]*+) (?!\\{)");

    private RejectedValues() {}

    /** The message of one cause without its value. */
    static String removed(String field, String message) {
        if (!message.startsWith(INVALID)) {
            // the refusal of a change to a pod ends with a diff of its spec
            return message.lines().findFirst().orElse("");
        }
        int end = endOfValue(message, INVALID.length());
        String value = message.substring(INVALID.length(), end);
        if (WORDS.matcher(value).lookingAt()) {
            return message;
        }
        boolean structure = !value.startsWith("\"") && (value.contains("{") || value.contains("["));
        if (structure || value.length() > LONGEST_KEPT || CONTENT.matcher(field).matches()) {
            return "Invalid value" + message.substring(end);
        }
        return message;
    }

    /** The first colon and space outside quotes and brackets. Values are JSON since Kubernetes 1.34, and Go syntax before. */
    private static int endOfValue(String message, int start) {
        int depth = 0;
        boolean quoted = false;
        for (int i = start; i < message.length(); i++) {
            char c = message.charAt(i);
            if (quoted) {
                i += c == '\\' ? 1 : 0;
                quoted = c != '"';
            } else if (c == '"') {
                quoted = true;
            } else if (c == '{' || c == '[' || c == '(') {
                depth++;
            } else if (c == '}' || c == ']' || c == ')') {
                depth--;
            } else if (depth <= 0 && message.startsWith(": ", i)) {
                return i;
            }
        }
        return message.length();
    }
}
