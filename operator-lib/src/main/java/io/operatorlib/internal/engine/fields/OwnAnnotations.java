package io.operatorlib.internal.engine.fields;

import io.operatorlib.internal.kube.ChildRecord;
import io.operatorlib.internal.kube.RememberedValues;

/** The annotations that the library keeps on a resource, and hides from its reconciler. */
public final class OwnAnnotations {
    public static final String CLEANUP_PREFIX = "cleanup.operatorlib.io/";

    private OwnAnnotations() {}

    /** Tells whether an annotation is one of them. */
    public static boolean include(String name) {
        return RememberedValues.isAnnotation(name)
                || name.equals(RememberedValues.RESTORED_INTO)
                || name.startsWith(CLEANUP_PREFIX)
                || name.startsWith(ChildRecord.PREFIX);
    }
}
