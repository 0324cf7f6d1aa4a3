package io.operatorlib.kubectl.internal.base;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether an operator observes a namespace, as its Lease tells.
 *
 * @param namespace where the operator runs, or is expected
 */
public record OperatorPresence(State state, String namespace, String message) {
    public enum State {
        Observing,
        Unknown,
        Absent
    }

    /** The name of the Lease; those of shards begin with it. */
    private static final String LEASE = "etcd-operator";

    public static final String PODS = "--selector=app=etcd-operator";

    /** The leader renews its Lease twice in this time. */
    private static final Duration RENEWALS = Duration.ofSeconds(5);

    public static OperatorPresence find(Kubectl kubectl, String expected) {
        try {
            return listLeases(kubectl, expected).stream()
                    .filter(lease -> lease.name().startsWith(LEASE))
                    .map(lease -> judge(kubectl, lease))
                    .min(Comparator.comparing(OperatorPresence::state))
                    .orElseGet(
                            () -> new OperatorPresence(State.Absent, expected, "no namespace has the Lease " + LEASE));
        } catch (Failure e) {
            return new OperatorPresence(
                    State.Unknown, expected, e.isForbidden() ? "you have no permission to read its Lease" : e.text());
        }
    }

    private static List<Doc> listLeases(Kubectl kubectl, String expected) {
        try {
            return kubectl.list("leases", "--all-namespaces", "--field-selector=metadata.namespace!=kube-node-lease");
        } catch (Failure _) {
            var lease = kubectl.in(expected).get("leases", LEASE);
            if (!lease.exists()) {
                throw new Failure("its Lease is not in the namespace " + expected + ": set --operator-namespace");
            }
            return List.of(lease);
        }
    }

    private static OperatorPresence judge(Kubectl kubectl, Doc lease) {
        String home = lease.text("metadata.namespace");
        String holder = lease.text("spec.holderIdentity").replaceFirst("_.*", "");
        if (holder.isEmpty() || !isRenewed(kubectl.in(home), lease)) {
            return new OperatorPresence(
                    State.Absent,
                    home,
                    "the Lease " + home + "/" + lease.name()
                            + (holder.isEmpty()
                                    ? " has no holder"
                                    : " was last renewed "
                                            + Text.age(
                                                    lease.time("spec.renewTime"),
                                                    kubectl.host().now()) + " ago"));
        }
        var watched = findWatched(kubectl.in(home), holder);
        if (!watched.isEmpty() && !watched.contains(kubectl.namespace())) {
            return new OperatorPresence(
                    State.Absent, home, "the operator in " + home + " watches only " + String.join(", ", watched));
        }
        return lease.name().equals(LEASE)
                ? new OperatorPresence(State.Observing, home, holder + " in " + home)
                : new OperatorPresence(
                        State.Unknown, home, "the shard " + lease.name() + " runs, but may not select this cluster");
    }

    /** This machine's clock may be wrong, so a Lease that looks expired is read again. */
    private static boolean isRenewed(Kubectl kubectl, Doc lease) {
        var renewed = lease.time("spec.renewTime");
        if (Duration.between(renewed, kubectl.host().now()).abs().toSeconds()
                < lease.number("spec.leaseDurationSeconds")) {
            return true;
        }
        kubectl.host().sleep(RENEWALS);
        return kubectl.get("leases", lease.name()).time("spec.renewTime").isAfter(renewed);
    }

    /** Empty if it watches all namespaces, or if its pod cannot be read. */
    private static List<String> findWatched(Kubectl kubectl, String pod) {
        try {
            return kubectl.get("pods", pod).list("spec.containers").stream()
                    .flatMap(container -> container.list("env").stream())
                    .filter(variable ->
                            variable.is("name", "WATCH_NAMESPACE") || variable.is("name", "OPERATORLIB_NAMESPACES"))
                    .flatMap(variable -> Stream.of(variable.text("value").split(",")))
                    .map(String::strip)
                    .filter(Resources::isName)
                    .toList();
        } catch (Failure _) {
            return List.of();
        }
    }

    public String suggestCheck(Kubectl kubectl) {
        return kubectl.in(namespace).suggest("get", "deployments,pods", "-o", "wide");
    }
}
