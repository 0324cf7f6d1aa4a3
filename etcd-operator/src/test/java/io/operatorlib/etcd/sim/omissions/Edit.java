package io.operatorlib.etcd.sim.omissions;

/** The ways in which a user writes a manifest over a resource. */
enum Edit {
    APPLY(false, false),
    REPLACE(true, false),
    APPLY_V1BETA2(false, true),
    REPLACE_V1BETA2(true, true);

    /** Whether the resource also loses the annotations that the manifest lacks. */
    final boolean replaces;

    /** Whether the manifest is in the version of the CoreOS operator, which lacks most fields. */
    final boolean converts;

    Edit(boolean replaces, boolean converts) {
        this.replaces = replaces;
        this.converts = converts;
    }

    /** The same command for a manifest of {@code v1}. */
    Edit inV1() {
        return replaces ? REPLACE : APPLY;
    }
}
