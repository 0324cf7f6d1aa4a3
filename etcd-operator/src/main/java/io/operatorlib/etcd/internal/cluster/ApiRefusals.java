package io.operatorlib.etcd.internal.cluster;

import io.operatorlib.Outcome;
import java.util.stream.Stream;

/**
 * Tells refusals of the API server apart. A quota, a policy and a missing permission have the same code and reason, and differ only
 * in their text. No other class searches that text.
 */
public final class ApiRefusals {
    private ApiRefusals() {}

    public static boolean isByQuotaOnSecrets(Outcome outcome) {
        return mentions(outcome, "Secret", "exceeded quota");
    }

    /** Tells whether OpenShift has refused a pod with this user or group. */
    public static boolean isByConstraintOnId(Outcome outcome, long id) {
        return mentions(outcome, "Pod", "unable to validate against any security context constraint")
                && mentions(outcome, "Pod", String.valueOf(id));
    }

    /** The same for any policy that names the field. */
    public static boolean isByPolicyOnId(Outcome outcome, long id) {
        return Stream.of("runAsUser", "runAsGroup", "fsGroup").anyMatch(field -> mentions(outcome, "Pod", field))
                && mentions(outcome, "Pod", String.valueOf(id));
    }

    /** Tells whether a LimitRange, or the limit that it has supplied, does not allow a pod's request for {@code cpu} or {@code memory}. */
    public static boolean isByLimitRange(Outcome outcome, String resource) {
        return Stream.of(
                        resource + " usage per ",
                        resource + " max limit to request ratio",
                        "less than or equal to " + resource + " limit")
                .anyMatch(text -> mentions(outcome, "Pod", text));
    }

    /** The words of the API server, without the other failed steps that the library appends. */
    public static String quote(Outcome.Failed failed) {
        int others = failed.message().indexOf("; also failed: ");
        return others < 0 ? failed.message() : failed.message().substring(0, others);
    }

    private static boolean mentions(Outcome outcome, String createdKind, String text) {
        return outcome instanceof Outcome.Failed failed
                && failed.creates(createdKind)
                && failed.message().contains(text);
    }
}
