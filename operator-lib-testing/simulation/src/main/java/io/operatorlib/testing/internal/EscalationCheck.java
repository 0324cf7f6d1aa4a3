package io.operatorlib.testing.internal;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import io.operatorlib.testing.apiserver.internal.verbs.Escalations.Refusal;
import io.operatorlib.testing.apiserver.internal.verbs.Rbac.Attributes;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports a role or a binding of the operator that the API server has refused as a privilege escalation. */
public final class EscalationCheck {
    /** The missing permissions that a report names; the role {@code edit} has hundreds. */
    private static final int SHOWN = 3;

    private EscalationCheck() {}

    /** Fails a run at the first such refusal. */
    public static void in(Sim sim, SimCluster cluster) {
        sim.always(
                Invariants.PERMISSIONS,
                () -> describe(cluster).ifPresent(text -> {
                    throw new AssertionError(text);
                }));
    }

    /** The first refusal and its cure, a line each. */
    public static Optional<String> describe(SimCluster cluster) {
        return ApiServerInternals.findEscalation(cluster.server(), SimInternals.operatorName(cluster))
                .map(refusal -> describeMistake(refusal) + "\n" + describeCure(refusal.exemption()));
    }

    private static String describeMistake(Refusal refusal) {
        int more = refusal.missing().size() - SHOWN;
        return "Kubernetes refuses the " + refusal.object() + ", because "
                + (refusal.exemption().verb().equals("bind")
                        ? "its role \"" + refusal.exemption().name() + "\""
                        : "it")
                + " grants permissions that the operator lacks: "
                + refusal.missing().stream()
                        .limit(SHOWN)
                        .map(EscalationCheck::name)
                        .collect(Collectors.joining(", "))
                + (more > 0 ? ", and " + more + " more" : "");
    }

    private static String name(Attributes permission) {
        return (permission.verb() + " " + permission.path() + permission.resource()
                        + (permission.group().isEmpty() ? "" : "." + permission.group()) + " " + permission.name())
                .strip();
    }

    private static String describeCure(Attributes exemption) {
        String lifted = "verbs: [" + exemption.verb() + "], apiGroups: [" + exemption.group() + "], resources: ["
                + exemption.resource() + "]"
                + (exemption.name().isEmpty() ? "" : ", resourceNames: [" + exemption.name() + "]");
        return "advice: with Installation.grant, give the operator these permissions, or the rule {" + lifted + "}";
    }
}
