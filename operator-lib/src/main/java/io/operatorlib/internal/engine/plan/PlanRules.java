package io.operatorlib.internal.engine.plan;

import java.util.List;

/** What one plan means under the {@link io.operatorlib.Defaults} of its operator. The executor calls the methods in their order. */
public interface PlanRules {

    /** Throws {@link IllegalArgumentException} if the plan has a statement that these rules do not know. */
    void checkStatements();

    /** Throws if the plan was made from remembered values that it must not use. */
    void checkRecords();

    /** Gives a live resource the finalizers that it needs, and tells whether that took a write. */
    boolean storeFinalizers();

    /** The tree to run. */
    List<Node> nodes();

    /** Brings the remembered values up to date after the last step, and tells whether that took a write. */
    boolean repairRecords();

    /** The finalizers to remove from a deleted resource. It is called only if no step has failed. */
    List<String> findReleased();
}
