package io.operatorlib.internal.kube;

import java.util.regex.Pattern;

/**
 * Checks the names in an operator's settings by the rules of the API server, which would refuse them only later and for ever.
 * Each method throws {@link IllegalArgumentException}.
 */
public final class Names {
    private static final String PART = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final Pattern LABEL = Pattern.compile(PART);
    private static final Pattern SUBDOMAIN = Pattern.compile(PART + "(\\." + PART + ")*");
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]([-\\w.]*[A-Za-z0-9])?");
    private static final int LONGEST_LABEL = 63;
    private static final int LONGEST_SUBDOMAIN = 253;

    private Names() {}

    /** Demands a DNS subdomain, as the names of most kinds are. */
    public static void requireObject(String what, String name) {
        if (!isSubdomain(name)) {
            throw invalid(what, name, "lower-case letters, digits, '-' and '.'", LONGEST_SUBDOMAIN);
        }
    }

    /** Demands a DNS label, as the names of namespaces and Services are, unless the name is left open. */
    public static void requireLabelOrEmpty(String what, String name) {
        if (!name.isEmpty()
                && (name.length() > LONGEST_LABEL || !LABEL.matcher(name).matches())) {
            throw invalid(what, name, "lower-case letters, digits and '-'", LONGEST_LABEL);
        }
    }

    /** Demands a qualified name, as finalizers and the keys of labels are. */
    public static void requireQualified(String what, String name) {
        int slash = name.indexOf('/');
        String word = name.substring(slash + 1);
        if ((slash >= 0 && !isSubdomain(name.substring(0, slash)))
                || word.length() > LONGEST_LABEL
                || !WORD.matcher(word).matches()) {
            throw invalid(
                    what, name, "a lower-case domain and '/', then letters, digits, '-', '_' and '.'", LONGEST_LABEL);
        }
    }

    /** Demands the part of a qualified name that follows the slash. */
    public static void requireWord(String what, String name) {
        if (name.length() > LONGEST_LABEL || !WORD.matcher(name).matches()) {
            throw invalid(what, name, "letters, digits, '-', '_' and '.'", LONGEST_LABEL);
        }
    }

    /** Demands printable characters, as the name of a field manager has. */
    public static void requirePrintable(String what, String name) {
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(what + " needs a name of printable characters, not \"" + name + "\"");
        }
    }

    private static boolean isSubdomain(String name) {
        return name.length() <= LONGEST_SUBDOMAIN && SUBDOMAIN.matcher(name).matches();
    }

    private static IllegalArgumentException invalid(String what, String name, String characters, int longest) {
        return new IllegalArgumentException("\"" + name + "\" cannot be the name of " + what + ": use " + characters
                + ", at most " + longest + ", with a letter or digit at both ends");
    }
}
