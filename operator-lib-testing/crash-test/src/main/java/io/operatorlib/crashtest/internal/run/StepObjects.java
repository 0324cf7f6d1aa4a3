package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.crashtest.internal.scenario.Manifest;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.testing.internal.state.Glob;
import io.operatorlib.testing.internal.state.ObjectId;
import io.operatorlib.testing.internal.state.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The objects after a step, divided into those of the user and those of the operator. */
public final class StepObjects {
    private final Scenario scenario;
    private final List<Snapshot> snapshots;
    private final Activity activity;
    private final int step;

    /** @param snapshots from step 0, at least up to this step */
    public StepObjects(Scenario scenario, List<Snapshot> snapshots, Activity activity, int step) {
        this.scenario = scenario;
        this.snapshots = snapshots;
        this.activity = activity;
        this.step = step;
    }

    static boolean isCustom(JsonObject object) {
        return isCustom(ObjectId.of(object));
    }

    static boolean isCustom(ObjectId id) {
        return id.group().contains(".") && !id.group().endsWith(".k8s.io");
    }

    static boolean hasOwner(JsonObject object) {
        return !Json.list(object, "metadata", "ownerReferences").isEmpty();
    }

    static Optional<JsonObject> find(List<JsonObject> objects, JsonObject sameName) {
        ObjectId id = ObjectId.of(sameName);
        return objects.stream().filter(object -> ObjectId.of(object).equals(id)).findFirst();
    }

    /** An object without its metadata and status. */
    static JsonObject content(JsonObject object) {
        JsonObject content = object.deepCopy();
        content.remove("metadata");
        content.remove("status");
        return content;
    }

    /** What the operator has created since the first step. */
    List<JsonObject> children() {
        return all().stream().filter(this::isChild).toList();
    }

    /** The children that an operator can restore. The others hold data, or have run to their end. */
    public List<JsonObject> restorable() {
        return children().stream()
                .filter(child -> !Json.text(child, "kind").matches("PersistentVolumeClaim|VolumeSnapshot|Namespace|Job")
                        && !Json.text(child, "status", "phase").matches("Succeeded|Failed")
                        && !Json.deleting(child))
                .toList();
    }

    /** The custom resources that the steps have created. One whose status the operator has not written belongs to another operator. */
    public List<JsonObject> resources() {
        return all().stream()
                .filter(object -> isCustom(object) && isNew(object) && !isChild(object) && !Json.deleting(object))
                .filter(object -> !DefaultStatus.isReplacedIn(object)
                        || activity.writes().stream()
                                .anyMatch(write -> write.name()
                                                .equals(Json.key(object).name())
                                        && write.resource().startsWith(scenario.pluralOf(Json.text(object, "kind")))))
                .toList();
    }

    /** The user's objects that this step has changed, as they were before. Empty if the step also adds a resource. */
    public List<JsonObject> edited() {
        List<JsonObject> before = snapshots.get(step - 1).objects();
        if (resources().stream().anyMatch(resource -> find(before, resource).isEmpty())) {
            return List.of();
        }
        boolean byCode = scenario.steps().get(step - 1).code() != null;
        return before.stream()
                .filter(old -> byCode ? !isChild(old) : !manifestOf(old, step).equals(manifestOf(old, step - 1)))
                .filter(old -> find(all(), old)
                        .filter(now -> (!byCode && manifestOf(old, step - 1).isPresent())
                                || !content(now).equals(content(old)))
                        .isPresent())
                .toList();
    }

    /**
     * The resources, exported and given another name or namespace. A spec that names its own child is not copied within its
     * namespace, because a user would change that name too.
     */
    public List<JsonObject> copies(boolean toNamespace) {
        var copies = new ArrayList<JsonObject>();
        for (JsonObject resource : resources()) {
            ResourceKey key = Json.key(resource);
            String spec = Json.object(resource, "spec").toString();
            boolean namesChild = children().stream()
                    .map(Json::key)
                    .filter(child -> !toNamespace || !child.namespace().equals(key.namespace()))
                    .anyMatch(child -> spec.contains('"' + child.name() + '"'));
            if (!namesChild && !(toNamespace && key.namespace().isEmpty())) {
                JsonObject copy = export(resource);
                Json.object(copy, "metadata")
                        .addProperty(
                                toNamespace ? "namespace" : "name",
                                (toNamespace ? key.namespace() : key.name()) + "-copy");
                copies.add(copy);
            }
        }
        return copies;
    }

    /** An object as a user applies it again: with its labels and annotations. */
    static JsonObject export(JsonObject object) {
        JsonObject metadata = Json.object(object, "metadata").deepCopy();
        metadata.keySet().retainAll(Set.of("name", "namespace", "labels", "annotations"));
        return Json.with(content(object), "metadata", metadata);
    }

    /** The manifest with which the steps up to this one last applied an object. */
    Optional<JsonObject> manifestOf(JsonObject object, int lastStep) {
        ObjectId id = ObjectId.of(object);
        return scenario.steps().stream()
                .limit(lastStep)
                .flatMap(each -> each.applied().stream())
                .filter(manifest -> manifest.kind().equals(id.kind())
                        && manifest.name().equals(id.name())
                        && (id.namespace().isEmpty()
                                || manifest.key("default").namespace().equals(id.namespace())))
                .map(Manifest::object)
                .reduce((_, later) -> later);
    }

    boolean isChild(JsonObject object) {
        ObjectId id = ObjectId.of(object);
        return isNew(object)
                && manifestOf(object, step).isEmpty()
                && (hasOwner(object)
                        || activity.created().stream()
                                .anyMatch(write -> write.resource().equals(scenario.pluralOf(id.kind()))
                                        && Glob.matches(write.name(), id.name())));
    }

    /** Whether the object is from the setup or from a manifest of a step. */
    boolean isGiven(JsonObject object) {
        return !isNew(object) || manifestOf(object, step).isPresent();
    }

    private boolean isNew(JsonObject object) {
        return find(snapshots.get(0).objects(), object).isEmpty();
    }

    /** Without the objects that the scenario ignores. */
    List<JsonObject> all() {
        return snapshots.get(step).objects().stream()
                .filter(object -> scenario.ignored().stream()
                        .noneMatch(ignore -> ignore.covers(
                                Json.text(object, "kind"), Json.key(object).name(), "")))
                .toList();
    }
}
