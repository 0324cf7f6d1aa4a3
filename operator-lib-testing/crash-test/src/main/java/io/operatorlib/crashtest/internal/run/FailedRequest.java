package io.operatorlib.crashtest.internal.run;

/**
 * A request that the API server did not accept.
 *
 * @param operation the verb and the resource, such as {@code patch deployments.apps}
 * @param target the object and its fields; empty for all objects
 */
public record FailedRequest(String operation, String target, int status) {
    static final int INVALID = 422;

    public boolean concernsCrds() {
        return operation.contains(" customresourcedefinitions.");
    }

    /** Most operators go on without their Events, so these requests are listed, but fail no test. */
    public boolean concernsEvents() {
        return operation.endsWith(" events") || operation.endsWith(" events.events.k8s.io");
    }

    @Override
    public String toString() {
        return operation + (target.isEmpty() ? "" : " " + target) + " (status " + status + ")";
    }
}
