package io.operatorlib.crd;

/**
 * One difference between two CRDs of a kind.
 *
 * @param impact how it can affect objects and clients
 * @param where the part, for example {@code v1 .spec.size} or {@code names}
 * @param what the difference, in words
 */
public record CrdChange(Impact impact, String where, String what) {
    /** How a change can affect objects and clients. */
    public enum Impact {
        /** Every stored object stays readable and writable with all its fields, and existing manifests stay valid. */
        SAFE,
        /**
         * Stored objects are unchanged, but some change their meaning, or an older release or client may not expect it.
         */
        RISKY,
        /** Objects or manifests of the old shape may be refused, or lose fields. */
        BREAKING
    }

    @Override
    public String toString() {
        return where + ": " + what;
    }
}
