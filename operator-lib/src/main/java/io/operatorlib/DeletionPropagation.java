package io.operatorlib;

/**
 * What happens to the objects that a deleted object owns. This replaces a StatefulSet whose immutable fields have to change,
 * while its pods keep running:
 *
 * <pre>{@code
 * plan.delete(statefulSet, DeletionPropagation.ORPHAN)
 * }</pre>
 */
public enum DeletionPropagation {
    /** The object is deleted at once, and the objects that it owns afterwards. The default, as with kubectl. */
    BACKGROUND,
    /** The objects that it owns are deleted first. Until they are gone, the object is being deleted. */
    FOREGROUND,
    /** The objects that it owns are kept, and lose their owner reference. */
    ORPHAN
}
