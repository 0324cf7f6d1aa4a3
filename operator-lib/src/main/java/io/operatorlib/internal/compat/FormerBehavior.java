package io.operatorlib.internal.compat;

import java.util.Map;

/**
 * The cases in which two releases have documented different meanings of one call. The later meaning is the default, and
 * {@code OPERATOR_LIB_COMPATIBILITY=765abb2c} selects the earlier one of each.
 *
 * <p>The list is closed: a new meaning gets a new name or an option.
 */
public enum FormerBehavior {
    /** An apply removes only fields of an earlier apply, not those that the operator has created or patched. */
    APPLY_KEEPS_OTHER_WRITES,
    /** Values are written as if they had none of Jackson's annotations. */
    JAVA_NAMES_ARE_WRITTEN,
    /** A plan with conditions and without a status removes the fields of the status. */
    CONDITIONS_REPLACE_THE_STATUS,
    /** An operator of all namespaces prints the permissions for its Lease and its webhook server only in its ClusterRole. */
    CLUSTER_ROLES_REPLACE_ROLES,
    /** crash-test tries its faults although a resource ends in a failure for which the scenario does not wait. */
    FINAL_FAILURE_IS_A_WARNING;

    /** The environment variable that names the release for which a program was written. */
    public static final String VARIABLE = "OPERATOR_LIB_COMPATIBILITY";

    /** Tells whether this process has the former behavior. */
    public boolean isSelected() {
        return areSelected(System.getenv());
    }

    /**
     * Tells whether an environment selects the former behaviors.
     *
     * @throws IllegalArgumentException if the variable names no release, because a typo must not select the other meaning
     */
    public static boolean areSelected(Map<String, String> environment) {
        String release = environment.getOrDefault(VARIABLE, "").strip();
        return switch (release) {
            case "", "f42bc985" -> false;
            case "765abb2c", "7fe6d63" -> true;
            default ->
                throw new IllegalArgumentException(VARIABLE + " is \"" + release
                        + "\": set it to 765abb2c for a program of that release or an earlier one, or remove it");
        };
    }
}
