package io.operatorlib.internal.compat;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * The cases in which two releases have documented different meanings of one call. The later meaning is the default, and
 * {@code OPERATOR_LIB_COMPATIBILITY} selects the earlier one by the last release that had it.
 *
 * <p>A release does not imply the later ones, because programs of 0.2.0 set {@code 765abb2c} too, for example to keep the Java names
 * of their fields. {@code 765abb2c,f42bc985} selects the cases of both.
 *
 * <p>The list is closed: a new meaning gets a new name, or depends on the next {@link io.operatorlib.Defaults}.
 */
public enum FormerBehavior {
    /** An apply removes only fields of an earlier apply, not those that the operator has created or patched. */
    APPLY_KEEPS_OTHER_WRITES("765abb2c"),
    /** Values are written as if they had none of Jackson's annotations. */
    JAVA_NAMES_ARE_WRITTEN("765abb2c"),
    /** A plan with conditions and without a status removes the fields of the status. */
    CONDITIONS_REPLACE_THE_STATUS("765abb2c"),
    /** An operator of all namespaces prints the permissions for its Lease and its webhook server only in its ClusterRole. */
    CLUSTER_ROLES_REPLACE_ROLES("765abb2c"),
    /** crash-test tries its faults although a resource ends in a failure for which the scenario does not wait. */
    FINAL_FAILURE_IS_A_WARNING("765abb2c"),

    /** Pruning, remembered values and their actions do not wait for an earlier part that waits or fails independently. */
    PARTS_HOLD_NOTHING_BACK("f42bc985"),
    /** A namespace that cannot be watched holds back only its own resources. */
    SKIPPED_NAMESPACES_LOOK_EMPTY("f42bc985"),
    /** A chaos test accepts a generated value outside a Secret. */
    GENERATED_VALUES_MAY_BE_COPIED("f42bc985"),
    /** A copy of a resource in another namespace forgets the children of the original, and does not ask whether it is a restore. */
    COPIES_START_AFRESH("f42bc985"),
    /** Any resource may change an object without an owner that another resource has applied. */
    OWNERLESS_OBJECTS_ARE_SHARED("f42bc985"),
    /** A rollout without replicas gives up those that it has applied before, so the default of one returns. */
    OMITTED_REPLICAS_ARE_RESET("f42bc985"),
    /** An apply removes the keys of a Secret like the fields of any other object, unless they are generated. */
    APPLY_REMOVES_CREATED_KEYS("f42bc985"),

    /** A waiting step after the first step of a cleanup keeps the finalizer, also in a plan without a release. */
    LATER_STEPS_KEEP_THE_FINALIZER("0.2.0"),
    /** A reconciler does not see its remembered values among the annotations. */
    REMEMBERED_VALUES_ARE_HIDDEN("0.2.0"),
    /** A value waits for a refused independent apply, and the pruning of a role binding waits for steps of all kinds. */
    PARTS_HOLD_EVERYTHING_BACK("0.2.0"),
    /** A new name for a generated Secret is refused beside a workload's claims, also if the Secret is not retained. */
    NO_SECRET_IS_RENAMED("0.2.0");

    /** The environment variable that names the releases whose behaviors a program needs, with commas between them. */
    public static final String VARIABLE = "OPERATOR_LIB_COMPATIBILITY";

    private final String release;

    FormerBehavior(String release) {
        this.release = release;
    }

    /**
     * The former behaviors that an environment selects.
     *
     * @throws IllegalArgumentException if the variable names no release, because a typo must not select the other meaning
     */
    static Set<FormerBehavior> select(Map<String, String> environment) {
        String value = environment.getOrDefault(VARIABLE, "").strip();
        var selected = EnumSet.noneOf(FormerBehavior.class);
        for (String name : value.split(",", -1)) {
            String release = switch (name.strip()) {
                case "7fe6d63" -> "765abb2c";
                case "", "765abb2c", "f42bc985", "0.2.0" -> name.strip();
                default ->
                    throw new IllegalArgumentException(
                            VARIABLE + " is \"" + value
                                    + "\": set it to 765abb2c, f42bc985 or 0.2.0, or to several with commas between them, or remove it");
            };
            Arrays.stream(values()).filter(each -> each.release.equals(release)).forEach(selected::add);
        }
        return selected;
    }
}
