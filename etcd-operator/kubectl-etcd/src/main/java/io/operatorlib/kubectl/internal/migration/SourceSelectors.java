package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.internal.selector.LabelSelector;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the selectors of the old etcd that would also match the new members.
 *
 * @param name that of the new EtcdCluster
 */
record SourceSelectors(SourceStatefulSet source, String name) {
    /** Kubernetes gives it to each pod of a StatefulSet. It changes only with the template. */
    private static final String REVISION = "controller-revision-hash";

    private Doc memberLabels() {
        return Doc.NONE
                .withField("app", "etcd")
                .withField("etcd_cluster", name)
                .withField("app.kubernetes.io/name", "etcd")
                .withField("app.kubernetes.io/instance", name)
                .withField("app.kubernetes.io/component", "member");
    }

    /** Refuses Services with which clients of the old cluster would reach the new members. */
    void requireNarrowServices() {
        var wide = source.listServices().stream()
                .filter(service -> SourceStatefulSet.selects(service.at("spec.selector"), memberLabels()))
                .toList();
        if (wide.isEmpty()) {
            return;
        }
        throw new Failure("the Service " + wide.get(0).name()
                + " would also lead to the new members, because it selects "
                + wide.get(0).at("spec.selector")
                + ". If the selector has the name " + name + ", another --to is enough.\n"
                + "Otherwise add a label that only the old pods have to the selector." + suggestPatches(wide));
    }

    /** A warning for each old Service that leads to new members after all, as by labels from {@code --spec}, or after a reverted selector. */
    List<String> findSharedServices(Doc cluster) {
        var members = Resources.memberPods(source.kubectl(), cluster);
        return source.listServices().stream()
                .filter(service -> members.stream()
                        .anyMatch(pod ->
                                SourceStatefulSet.selects(service.at("spec.selector"), pod.at("metadata.labels"))))
                .map(service -> "the Service " + service.name() + " leads to both " + source.name() + " and " + name
                        + ". Narrow its selector before any client uses it.")
                .toList();
    }

    /** A new label would restart the old pods. In the middle of a rollout, they have no revision in common. */
    private String suggestPatches(List<Doc> services) {
        var object = source.object();
        String revision = source.pod().at("metadata.labels").field(REVISION).text();
        if (revision.isEmpty() || object.number("status.updatedReplicas") != object.number("status.replicas")) {
            return "";
        }
        String patch = "--patch=" + Doc.NONE.with("spec.selector", Map.of(REVISION, revision));
        return " This one needs no restart. But then leave the StatefulSet's template as it is, or its pods leave the Service:"
                + services.stream()
                        .map(service -> "\n  " + source.kubectl().suggest("patch", "service", service.name(), patch))
                        .collect(Collectors.joining());
    }

    /** A warning if the old pods keep the new members off their nodes. It is no refusal, because there may be spare nodes. */
    Optional<String> findRepulsion() {
        return source
                .pod()
                .list("spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution")
                .stream()
                .filter(term -> matches(term.at("labelSelector"), memberLabels()))
                .findFirst()
                .map(term -> "the anti-affinity of the old pods also matches the new members, so they need nodes whose "
                        + term.text("topologyKey")
                        + " has no old pod. Add nodes or first remove that rule, and try with"
                        + " --rehearse before you stop the applications.");
    }

    /**
     * A warning for each disruption budget and network policy of the old pods that would also apply to the new members.
     *
     * @param more the labels that the new spec gives them
     */
    List<String> findSharedPolicies(Doc more) {
        var labels = more.exists() ? more.merge(memberLabels()) : memberLabels();
        return Stream.concat(
                        findShared(
                                "poddisruptionbudgets",
                                "spec.selector",
                                labels,
                                "Kubernetes evicts no pod that has two budgets, so drains would fail. Narrow its selector, or delete it"),
                        findShared(
                                "networkpolicies",
                                "spec.podSelector",
                                labels,
                                "Unless a policy admits the operator, the backups and the other members, the cluster does not start."
                                        + " Narrow its selector, or add such a policy"))
                .toList();
    }

    private Stream<String> findShared(String resource, String selector, Doc labels, String advice) {
        try {
            return source.kubectl().list(resource).stream()
                    .filter(policy -> matches(policy.at(selector), source.pod().at("metadata.labels"))
                            && matches(policy.at(selector), labels))
                    .map(policy -> "the " + policy.text("kind") + " " + policy.name() + " also selects the members of "
                            + name + ". " + advice + ".");
        } catch (Failure e) {
            if (!e.isForbidden()) {
                throw e;
            }
            return Stream.of("you may not list " + resource + ", so check yourself that none selects the members of "
                    + name + ".");
        }
    }

    private static boolean matches(Doc selector, Doc labels) {
        return selector.exists()
                && LabelSelector.of(selector.json().getAsJsonObject())
                        .matches(key ->
                                labels.field(key).exists() ? labels.field(key).text() : null);
    }
}
