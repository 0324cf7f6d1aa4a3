package io.operatorlib.testing.internal.upgrade;

import static io.operatorlib.testing.internal.upgrade.UpgradeComparison.kind;
import static io.operatorlib.testing.internal.upgrade.UpgradeComparison.title;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.declarations.InstanceLabel;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds what an upgrade separates although both sides still exist: a StatefulSet from its data, and a Service from its pods.
 *
 * <p><b>Limits.</b> Only the final state counts. Whether a selected pod is ready does not matter.
 */
final class Disconnections {
    /** Labels that Kubernetes gives to pods, so that no template has them. */
    private static final Set<String> ADDED_LABELS = Set.of(
            InstanceLabel.POD_NAME, "apps.kubernetes.io/pod-index", "controller-revision-hash", "pod-template-hash");

    private final List<JsonObject> before;
    private final List<JsonObject> after;
    private final List<Disruption> found = new ArrayList<>();

    private Disconnections(Collection<JsonObject> before, Collection<JsonObject> after) {
        this.before = before.stream().filter(object -> !Json.deleting(object)).toList();
        this.after = after.stream().filter(object -> !Json.deleting(object)).toList();
    }

    /** The disruptions, ordered by their keys. Objects are followed by their names. */
    static List<Disruption> find(Collection<JsonObject> before, Collection<JsonObject> after) {
        var search = new Disconnections(before, after);
        for (JsonObject old : search.before) {
            if (kind(old).equals("StatefulSet")) {
                search.findSuccessor(old).ifPresent(now -> search.checkClaims(old, now));
            } else if (kind(old).equals("Service")) {
                search.findSuccessor(old).ifPresent(now -> search.checkService(old, now));
            }
        }
        search.found.sort(Comparator.comparing(Disruption::key));
        return search.found;
    }

    private Optional<JsonObject> findSuccessor(JsonObject old) {
        String id = StoredState.id(old);
        return after.stream()
                .filter(now ->
                        kind(now).equals(kind(old)) && StoredState.id(now).equals(id))
                .findFirst();
    }

    private void checkClaims(JsonObject old, JsonObject now) {
        String suffix = "-" + Json.key(old).name() + "-" + Json.number(0, old, "spec", "ordinals", "start");
        var added = new ArrayList<>(listClaimTemplates(now));
        added.removeAll(listClaimTemplates(old));
        for (String name : listClaimTemplates(old)) {
            boolean mounted = Json.objects(now, "spec", "template", "spec", "volumes").stream()
                    .anyMatch(volume -> Json.text(volume, "persistentVolumeClaim", "claimName")
                            .equals(name + suffix));
            if (!mounted && !listClaimTemplates(now).contains(name)) {
                add(
                        old,
                        "spec.volumeClaimTemplates[" + name + "]",
                        "the pods lose their data in claims such as " + name + suffix
                                + (added.isEmpty() ? "" : ", and get empty claims such as " + added.get(0) + suffix));
            }
        }
    }

    private static List<String> listClaimTemplates(JsonObject set) {
        return Json.objects(set, "spec", "volumeClaimTemplates").stream()
                .map(claim -> Json.text(claim, "metadata", "name"))
                .toList();
    }

    private void checkService(JsonObject old, JsonObject now) {
        List<JsonObject> served = select(old, before);
        if (served.isEmpty() || selector(now).isEmpty()) {
            return; // without a selector, somebody else provides the endpoints
        }
        List<JsonObject> serving = select(now, after);
        if (!serving.isEmpty()) {
            checkPorts(old, served, now, serving);
        } else if (!selector(old).equals(selector(now)) || !served.stream().allMatch(this::isScaledAway)) {
            add(old, "spec.selector", selector(now) + " selects no pod; the Service led to " + title(served.get(0)));
        }
    }

    private void checkPorts(JsonObject old, List<JsonObject> served, JsonObject now, List<JsonObject> serving) {
        for (JsonObject port : Json.objects(now, "spec", "ports")) {
            long number = Json.number(0, port, "port");
            boolean worked = Json.objects(old, "spec", "ports").stream()
                    .anyMatch(former -> Json.number(0, former, "port") == number && resolves(former, served));
            if (worked && !resolves(port, serving)) {
                add(
                        old,
                        "spec.ports[" + number + "].targetPort",
                        "no selected pod has a port named " + port.get("targetPort"));
            }
        }
    }

    /** Whether a pod has the target port. A number needs no declaration. */
    private static boolean resolves(JsonObject port, List<JsonObject> backends) {
        return !(port.get("targetPort") instanceof JsonPrimitive target && target.isString())
                || backends.stream()
                        .flatMap(backend -> Stream.of("containers", "initContainers")
                                .flatMap(list -> Json.objects(podOf(backend), "spec", list).stream()))
                        .flatMap(container -> Json.objects(container, "ports").stream())
                        .anyMatch(declared -> Json.text(declared, "name").equals(target.getAsString()));
    }

    /** Whether a pod went with a scale-down, which is a finding of its own. */
    private boolean isScaledAway(JsonObject pod) {
        return findSuccessor(pod).isEmpty()
                && before.stream()
                        .filter(owner -> UpgradeComparison.isWorkload(owner)
                                && UpgradeComparison.owners(pod).contains(Json.uid(owner)))
                        .anyMatch(owner -> findSuccessor(owner)
                                .filter(now -> Json.number(1, now, "spec", "replicas")
                                        < Json.number(1, owner, "spec", "replicas"))
                                .isPresent());
    }

    /** The workloads and pods that a Service selects. Templates count, because a scenario need not simulate pods. */
    private static List<JsonObject> select(JsonObject service, List<JsonObject> objects) {
        if (selector(service).isEmpty()) {
            return List.of();
        }
        List<JsonObject> candidates = objects.stream()
                .filter(object ->
                        isPod(object) ? !UpgradeComparison.expires(object) : UpgradeComparison.isWorkload(object))
                .filter(object ->
                        Json.key(object).namespace().equals(Json.key(service).namespace()))
                .sorted(Comparator.comparing(Disconnections::isPod))
                .toList();
        var wanted = new HashMap<>(selector(service).asMap());
        if (candidates.stream().noneMatch(Disconnections::isPod)) {
            wanted.keySet().removeAll(ADDED_LABELS);
        }
        return candidates.stream()
                .filter(object -> Json.object(podOf(object), "metadata", "labels")
                        .entrySet()
                        .containsAll(wanted.entrySet()))
                .toList();
    }

    private static JsonObject selector(JsonObject service) {
        return Json.text(service, "spec", "type").equals("ExternalName")
                ? new JsonObject()
                : Json.object(service, "spec", "selector");
    }

    private static boolean isPod(JsonObject object) {
        return kind(object).equals("Pod");
    }

    private static JsonObject podOf(JsonObject backend) {
        return isPod(backend) ? backend : Json.object(backend, "spec", "template");
    }

    private void add(JsonObject object, String field, String detail) {
        found.add(new Disruption(Disruption.Kind.DISCONNECTED, title(object), field, detail));
    }
}
