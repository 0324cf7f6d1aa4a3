package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.fields.FieldTakeover;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimInternals;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state of a run at a moment when the operator rests. Objects that the scenario ignores are left out.
 *
 * @param edits the scenario's edits so far
 * @param schemas of the resources' specs
 * @param children the objects that the operator has made, unless they are being deleted
 * @param pods the pods that have not ended, including those of workloads
 * @param work all work so far
 * @param failure why a resource is not reconciled, if the operator has met an exception
 */
public record Phase(
        List<String> edits,
        Map<ObjectKey, JsonObject> resources,
        Map<ObjectKey, JsonObject> schemas,
        Map<ObjectKey, JsonObject> children,
        List<ObjectKey> pods,
        Work work,
        Optional<String> failure) {

    /** A condition of a resource. */
    public record Report(ObjectKey resource, String type, String status, String reason, String message) {
        boolean hasTypeOf(Report other) {
            return resource.equals(other.resource) && type.equals(other.type);
        }

        /** Whether the library has stopped the plan, so that a person decides about data. */
        public boolean protectsData() {
            return reason.equals("SecretLost") || reason.equals("SecretProtected");
        }

        /** Whether the library has refused to write an object that is another resource's. */
        public boolean isCollision() {
            return reason.equals("AlreadyExists") || reason.equals("FieldConflict");
        }

        public String summary() {
            return type + "=" + status + ": " + reason;
        }

        @Override
        public String toString() {
            return resource + " has " + summary() + ": " + message.replace('\n', ' ');
        }
    }

    public static Phase of(Stage stage) {
        History history = stage.history;
        var resources = new TreeMap<ObjectKey, JsonObject>();
        var schemas = new TreeMap<ObjectKey, JsonObject>();
        for (ObjectKey id : history.resources()) {
            resources.put(id, history.get(id).orElseThrow());
            schemas.put(id, stage.api.specSchema(id));
        }
        Predicate<ObjectKey> counts = id -> !stage.scenario.ignoresObject(id.resource(), id.name())
                && !Json.deleting(history.get(id).orElseThrow());
        var children = new TreeMap<ObjectKey, JsonObject>();
        history.children().stream()
                .filter(counts)
                .forEach(id -> children.put(id, history.get(id).orElseThrow()));
        List<ObjectKey> pods = history.descendants().stream()
                .flatMap(uid -> history.find(uid).stream())
                .filter(id -> id.isPod() && counts.test(id))
                .filter(id -> !Json.text(history.get(id).orElseThrow(), "status", "phase")
                        .matches("Succeeded|Failed"))
                .toList();
        boolean threw = SimInternals.journal(stage.sim).errors().hasException();
        Optional<String> failure = listReports(resources)
                .filter(report -> threw && report.type.equals("Reconciled") && report.status.equals("False"))
                .map(Report::toString)
                .findFirst();
        return new Phase(stage.editsMade(), resources, schemas, children, pods, Work.of(stage), failure);
    }

    private static Stream<Report> listReports(Map<ObjectKey, JsonObject> resources) {
        return resources.entrySet().stream()
                .flatMap(resource -> Json.objects(resource.getValue(), "status", "conditions").stream()
                        .filter(condition -> !RememberedValues.isCopy(condition))
                        .map(condition -> new Report(
                                resource.getKey(),
                                Json.text(condition, "type"),
                                Json.text(condition, "status"),
                                Json.text(condition, "reason"),
                                Json.text(condition, "message"))));
    }

    public String lastEdit() {
        return edits.getLast();
    }

    /** The moment, for the description of a trial. */
    public String describe() {
        return edits.isEmpty() ? "after the setup" : "after the edit \"" + lastEdit() + "\"";
    }

    /** Whether the spec of any resource has the object's name as a string. */
    public boolean names(ObjectKey object) {
        String name = new JsonPrimitive(object.name()).toString();
        return resources.keySet().stream().anyMatch(id -> spec(id).toString().contains(name));
    }

    /** The spec of a resource; empty if the resource does not exist. */
    public JsonObject spec(ObjectKey resource) {
        return Json.object(resources.getOrDefault(resource, new JsonObject()), "spec");
    }

    /** The pod template of a workload; empty if the workload does not exist. */
    public JsonObject template(ObjectKey workload) {
        return Json.object(children.getOrDefault(workload, new JsonObject()), "spec", "template");
    }

    /** The workloads that had another pod template in an earlier phase. */
    public List<ObjectKey> findRolledSince(Phase earlier) {
        return earlier.children.keySet().stream()
                .filter(id -> id.isWorkload()
                        && children.containsKey(id)
                        && !template(id).equals(earlier.template(id)))
                .toList();
    }

    /** The conditions that another phase lacks, or has with another status. */
    public Stream<Report> findNewReports(Phase usual) {
        return listReports(resources)
                .filter(now -> listReports(usual.resources)
                        .noneMatch(then -> then.hasTypeOf(now) && then.status.equals(now.status)));
    }

    /** A condition that has not got back the status that it had, as a problem. */
    public Optional<String> findChangedCondition(Phase usual, ScenarioSteps scenario) {
        return findNewReports(usual)
                .filter(now -> listReports(usual.resources).anyMatch(now::hasTypeOf))
                .filter(now ->
                        !scenario.ignoresField(now.resource.resource(), "status.conditions[" + now.type + "].status"))
                .map(now -> "a condition does not recover: " + now)
                .findFirst();
    }

    /** Whether a child runs to an end, after which nothing needs it. */
    public boolean isTask(ObjectKey child) {
        return child.isJob() || (child.isPod() && !pods.contains(child));
    }

    /** Whether the library has generated the values of a child. */
    public boolean isGenerated(ObjectKey child) {
        return Json.at(
                        Objects.requireNonNull(children.get(child)),
                        "metadata",
                        "annotations",
                        FieldTakeover.GENERATED_KEYS)
                != null;
    }

    /** The number of children of a resource, without tasks. */
    public long count(String resource) {
        return children.keySet().stream()
                .filter(id -> id.resource().equals(resource) && !isTask(id))
                .count();
    }

    /** The children that another phase lacks, without tasks. A successor with another name takes the place of a child. */
    public Stream<ObjectKey> findMissingIn(Phase other) {
        return children.keySet().stream()
                .filter(id -> !isTask(id)
                        && !other.children.containsKey(id)
                        && count(id.resource()) > other.count(id.resource()));
    }
}
