package io.operatorlib.postgres;

/**
 * A user's permission to make an instance the primary, although other instances may have more commits. It names the epoch, so
 * an annotation that is left on the cluster does not permit a later loss.
 */
record Consent(String instance, long epoch) {
    static final String ANNOTATION = PostgresCluster.GROUP + "/accept-loss";

    boolean isGivenBy(String annotation) {
        return annotation.equals(value());
    }

    /** The sentence that tells a user how to give this permission. */
    String advice() {
        return "To make " + instance
                + " the primary and lose the commits that it lacks, annotate the PostgresCluster with " + ANNOTATION
                + "=" + value();
    }

    private String value() {
        return instance + "." + epoch;
    }
}
