package io.operatorlib.crd;

/**
 * What an operator does about its CRDs when it starts, and when another client changes them while it runs. The operator
 * never reconciles a kind that is not served. Under every policy, a conversion webhook writes its own address and CA bundle
 * into the CRDs that it converts, and {@link Crd#migratingStorage} records its progress.
 */
public enum CrdPolicy {
    /** Applies the CRDs, unless a change is breaking. Without the permission to write them, the operator does not become ready. */
    APPLY,
    /** Writes nothing, and logs the differences. */
    CHECK,
    /** Writes nothing, and logs the differences and the manifest that it would have applied. */
    PRINT
}
