package io.operatorlib.testing.chaos;

/**
 * Something that people do to a running application. {@link Chaos#userActions} tries each. A scenario can switch one off:
 *
 * <pre>{@code
 * scenario.withoutUserAction(UserAction.EXPORTED_COPY, "there is one Gateway in each cluster")
 * }</pre>
 */
public enum UserAction {
    /** A part of the spec is turned off and on again: by a boolean, an optional field, an item, or an edit and its revert. */
    OFF_AND_ON,

    /** An edit changes a ConfigMap or a Secret from which running pods have their environment variables. */
    VARIABLE_CHANGED,

    /** Each object that the operator has made is deleted, one in each run. Claims, volumes and namespaces are spared. */
    CHILD_DELETED,

    /** Kubernetes refuses the children that have the new value of an edit, and then a pod is lost. */
    EDIT_REFUSED,

    /** The pods of a workload never start: those of a new resource, or those of an edit, which the user then reverts. */
    PODS_NEVER_START,

    /** A resource is exported with its annotations, and applied under another name, in another namespace, or after its deletion. */
    EXPORTED_COPY,

    /** The operator is restarted while it has nothing to do. */
    OPERATOR_RESTART
}
