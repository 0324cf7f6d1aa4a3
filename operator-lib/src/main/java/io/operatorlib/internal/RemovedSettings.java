package io.operatorlib.internal;

/**
 * Refuses the settings with which a deployment could select other rules. No compiler reports them, and an operator that ignored them would
 * treat its resources differently without a word.
 */
public final class RemovedSettings {
    private static final String VARIABLE = "OPERATOR_LIB_COMPATIBILITY";

    private static final String CHANGELOG =
            "Follow \"Action required\" of 0.7.0 in the changelog of operator-lib (CHANGELOG.md), and then remove ";

    private static final String JAVA_NAMES = """
            . With this value, your classes were written under their Java names, whatever Jackson's annotations said. \
            To keep those names, change the classes of your specs, statuses and other stored values first: \
            replace each @JsonProperty("name") by @JsonAlias("name"), and remove @JsonIgnore, @JsonIgnoreProperties and @JsonInclude. \
            In an enum, replace @JsonValue by a @JsonAlias on each constant""";

    private RemovedSettings() {}

    /**
     * Checks the environment of this process. An empty value has never selected anything, so it counts as none.
     *
     * @throws IllegalStateException if the variable is set
     */
    public static void refuseVariable() {
        String value = System.getenv().getOrDefault(VARIABLE, "");
        if (!value.isBlank()) {
            boolean keptJavaNames = value.contains("765abb2c") || value.contains("7fe6d63");
            throw new IllegalStateException(
                    describe("the variable", VARIABLE, value) + (keptJavaNames ? JAVA_NAMES : ""));
        }
    }

    /** The message for a setting that has been found, where {@code sort} is for example {@code the property}. */
    public static String describe(String sort, String name, String value) {
        return sort + " " + name + " is set to \"" + value + "\", but operator-lib has only one set of rules. "
                + CHANGELOG + sort;
    }
}
