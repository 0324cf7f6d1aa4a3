package io.operatorlib.testing.apiserver.internal.schema;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Validates names. Each method returns the server's error messages; none if the name is valid.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/names/">Object Names and IDs</a>
 */
public final class Names {
    /** RFC 1123 allows a label of a host name this many characters. */
    static final int LABEL_LENGTH = 63;

    /** RFC 1123 allows a whole host name this many characters. */
    static final int SUBDOMAIN_LENGTH = 253;

    /** RFC 6335 allows the name of a port this many characters. */
    private static final int PORT_LENGTH = 15;

    private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final String SUBDOMAIN = LABEL + "(\\." + LABEL + ")*";
    private static final String LABEL_1035 = "[a-z]([-a-z0-9]*[a-z0-9])?";
    private static final String QUALIFIED = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";
    private static final String KEY = "[-._a-zA-Z0-9]+";

    private static final Pattern IS_LABEL = Pattern.compile(LABEL);
    private static final Pattern IS_SUBDOMAIN = Pattern.compile(SUBDOMAIN);
    private static final Pattern IS_LABEL_1035 = Pattern.compile(LABEL_1035);
    private static final Pattern IS_QUALIFIED = Pattern.compile(QUALIFIED);
    private static final Pattern IS_KEY = Pattern.compile(KEY);
    private static final Pattern IS_PORT = Pattern.compile("[-a-z0-9]+");
    private static final Pattern IS_C_IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** The syntax of the names of a kind's objects. */
    public enum Form {
        SUBDOMAIN,
        LABEL,
        LABEL_1035,
        PATH_SEGMENT;

        public List<String> errors(String name) {
            return switch (this) {
                case SUBDOMAIN -> subdomain(name);
                case LABEL -> label(name);
                case LABEL_1035 -> IS_LABEL.matches(name) ? label1035(name) : label(name);
                case PATH_SEGMENT -> pathSegment(name);
            };
        }

        /** Validates a prefix to which the server adds random characters. */
        List<String> prefixErrors(String prefix) {
            boolean dashed = prefix.length() > 1 && prefix.endsWith("-") && this != PATH_SEGMENT;
            return errors(dashed ? prefix.substring(0, prefix.length() - 1) + "a" : prefix);
        }
    }

    private Names() {}

    public static List<String> subdomain(String name) {
        var errors = tooLong(name, SUBDOMAIN_LENGTH);
        if (!IS_SUBDOMAIN.matches(name)) {
            errors.add(
                    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and"
                            + " must start and end with an alphanumeric character"
                            + example(SUBDOMAIN, "'example.com'"));
        }
        return errors;
    }

    public static List<String> label(String name) {
        var errors = tooLong(name, LABEL_LENGTH);
        if (!IS_LABEL.matches(name)) {
            errors.add(
                    IS_SUBDOMAIN.matches(name)
                            ? "must not contain dots"
                            : "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and"
                                    + " must start and end with an alphanumeric character"
                                    + example(LABEL, "'my-name',  or '123-abc'"));
        }
        return errors;
    }

    public static List<String> label1035(String name) {
        var errors = tooLong(name, LABEL_LENGTH);
        if (!IS_LABEL_1035.matches(name)) {
            errors.add("a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an"
                    + " alphabetic character, and end with an alphanumeric character"
                    + example(LABEL_1035, "'my-name',  or 'abc-123'"));
        }
        return errors;
    }

    public static List<String> pathSegment(String name) {
        List<String> errors = new ArrayList<>();
        if (name.equals(".") || name.equals("..")) {
            errors.add("may not be '" + name + "'");
        }
        for (String illegal : List.of("/", "%")) {
            if (name.contains(illegal)) {
                errors.add("may not contain '" + illegal + "'");
            }
        }
        return errors;
    }

    /** A label's key, an annotation's, or a finalizer. */
    public static List<String> qualified(String name) {
        List<String> errors = new ArrayList<>();
        String[] parts = name.split("/", -1);
        if (parts.length > 2) {
            errors.add("a valid label key " + qualifiedError()
                    + " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')");
            return errors;
        }
        if (parts.length == 2) {
            if (parts[0].isEmpty()) {
                errors.add("prefix part must be non-empty");
            } else {
                subdomain(parts[0]).forEach(error -> errors.add("prefix part " + error));
            }
        }
        String last = parts[parts.length - 1];
        if (last.isEmpty()) {
            errors.add("name part must be non-empty");
        } else if (last.length() > LABEL_LENGTH) {
            errors.add("name part must be no more than " + LABEL_LENGTH + " bytes");
        }
        if (!IS_QUALIFIED.matches(last)) {
            errors.add("name part " + qualifiedError());
        }
        return errors;
    }

    private static String qualifiedError() {
        return "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric"
                + " character"
                + example(QUALIFIED, "'MyName',  or 'my.name',  or '123-abc'");
    }

    public static List<String> labelValue(String value) {
        List<String> errors = new ArrayList<>();
        if (value.length() > LABEL_LENGTH) {
            errors.add("must be no more than " + LABEL_LENGTH + " bytes");
        }
        if (!value.isEmpty() && !IS_QUALIFIED.matches(value)) {
            errors.add("a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or"
                    + " '.', and must start and end with an alphanumeric character"
                    + example("(" + QUALIFIED + ")?", "'MyValue',  or 'my_value',  or '12345'"));
        }
        return errors;
    }

    /** A key of a ConfigMap or a Secret. */
    public static List<String> key(String key) {
        var errors = tooLong(key, SUBDOMAIN_LENGTH);
        if (!IS_KEY.matches(key)) {
            errors.add("a valid config key must consist of alphanumeric characters, '-', '_' or '.'"
                    + example(KEY, "'key.name',  or 'KEY_NAME',  or 'key-name'"));
        }
        if (key.equals(".")) {
            errors.add("must not be '.'");
        } else if (key.equals("..")) {
            errors.add("must not be '..'");
        } else if (key.startsWith("..")) {
            errors.add("must not start with '..'");
        }
        return errors;
    }

    /** An environment variable: anything that prints but the equals sign. */
    public static List<String> variable(String name) {
        boolean printable = name.chars().allMatch(c -> c >= 0x20 && c < 0x7f && c != '=');
        if (name.isEmpty()) {
            return List.of("environment variable name must be non-empty");
        }
        return printable
                ? List.of()
                : List.of("a valid environment variable name must consist only of printable ASCII characters other than"
                        + " '='");
    }

    public static boolean isCIdentifier(String name) {
        return IS_C_IDENTIFIER.matches(name);
    }

    public static List<String> port(String name) {
        var errors = tooLong(name, PORT_LENGTH);
        if (!IS_PORT.matches(name)) {
            errors.add("must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
        }
        if (name.chars().noneMatch(c -> c >= 'a' && c <= 'z')) {
            errors.add("must contain at least one letter (a-z)");
        }
        if (name.contains("--")) {
            errors.add("must not contain consecutive hyphens");
        }
        if (name.startsWith("-") || name.endsWith("-")) {
            errors.add("must not begin or end with a hyphen");
        }
        return errors;
    }

    /** An annotation's key: as a qualified name, in any case. */
    static List<String> annotation(String name) {
        return qualified(name.toLowerCase(Locale.ROOT));
    }

    private static List<String> tooLong(String name, int most) {
        List<String> errors = new ArrayList<>();
        if (name.length() > most) {
            errors.add("must be no more than " + most + " characters");
        }
        return errors;
    }

    private static String example(String pattern, String examples) {
        return " (e.g. " + examples + ", regex used for validation is '" + pattern + "')";
    }
}
