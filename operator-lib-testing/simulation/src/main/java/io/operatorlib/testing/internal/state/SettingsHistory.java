package io.operatorlib.testing.internal.state;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import io.operatorlib.testing.apiserver.LoggedRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Follows the values of ConfigMaps and Secrets through one run, and the pods that refer to them. */
public final class SettingsHistory {
    private static final String SECRETS = "secrets";
    private static final String CONFIG_MAPS = "configmaps";

    /** The fields of a pod's spec that name such an object. */
    private static final Map<String, String> REFERENCES = Map.of(
            "configMap",
            CONFIG_MAPS,
            "configMapRef",
            CONFIG_MAPS,
            "configMapKeyRef",
            CONFIG_MAPS,
            "secret",
            SECRETS,
            "secretRef",
            SECRETS,
            "secretKeyRef",
            SECRETS);

    private final SimCluster cluster;
    private final Predicate<Field> excluded;
    private final Set<ObjectId> ownSecrets = new HashSet<>();
    private final Map<Field, String> firstPasswords = new HashMap<>();
    private final Map<ObjectId, Map<Field, String>> atCreation = new HashMap<>();
    private final List<StalePods.Moment> edits = new ArrayList<>();

    /** Whether another client has changed one of the operator's Secrets, after which any of them may need new values. */
    private boolean disturbed;

    /** @param excluded is asked with the resource in the place of an object's kind */
    public SettingsHistory(SimCluster cluster, Predicate<Field> excluded) {
        this.cluster = cluster;
        this.excluded = excluded;
        ApiServerInternals.observeWrites(cluster.server(), this::observe);
    }

    private static ObjectId id(String resource, String namespace, String name) {
        return new ObjectId("", resource, namespace, name, 1);
    }

    private void observe(LoggedRequest request) {
        ObjectId id = id(request.qualifiedResource(), request.namespace(), request.name());
        if (request.changed() && id.kind().equals(SECRETS)) {
            if (!cluster.isByOperator(request)) {
                disturbed |= ownSecrets.contains(id) || id.name().isEmpty();
            } else if (!id.name().isEmpty()) {
                ownSecrets.add(id);
            }
        } else if (request.made() && id.kind().equals("pods") && !excluded.test(new Field(id, ""))) {
            var referenced = new HashSet<ObjectId>();
            get(id).ifPresent(pod -> addReferences(Json.object(pod, "spec"), id.namespace(), referenced));
            atCreation.put(id, read(referenced));
            atCreation.remove(id, Map.of());
        }
    }

    private static void addReferences(JsonElement element, String namespace, Set<ObjectId> found) {
        if (element instanceof JsonArray array) {
            array.forEach(item -> addReferences(item, namespace, found));
        } else if (element instanceof JsonObject object) {
            object.asMap().forEach((key, value) -> {
                String resource = REFERENCES.get(key);
                if (resource == null) {
                    addReferences(value, namespace, found);
                } else {
                    found.add(id(resource, namespace, Json.text(value, "name") + Json.text(value, "secretName")));
                }
            });
        }
    }

    private Optional<JsonObject> get(ObjectId id) {
        return cluster.get("/api/v1/namespaces/" + id.namespace() + "/" + id.kind() + "/" + id.name());
    }

    private Map<Field, String> read(Set<ObjectId> objects) {
        var values = new HashMap<Field, String>();
        for (ObjectId id : objects) {
            JsonObject object = get(id).orElseGet(JsonObject::new);
            for (String map : List.of("data", "binaryData")) {
                Json.object(object, map)
                        .asMap()
                        .forEach((key, value) -> values.put(new Field(id, map + "." + key), Json.text(value)));
            }
        }
        values.keySet().removeIf(excluded);
        return values;
    }

    /** From now on the present values of the operator's Secrets are in use, and must stay. */
    public void rememberPasswords() {
        read(ownSecrets).forEach(firstPasswords::putIfAbsent);
    }

    /** Records the pods right before an edit. */
    public void beginEdit() {
        edits.add(readPods());
    }

    private StalePods.Moment readPods() {
        var pods = new ArrayList<StalePods.Pod>();
        var referenced = new HashSet<ObjectId>();
        atCreation.forEach((id, settings) -> {
            settings.keySet().forEach(field -> referenced.add(field.object()));
            get(id).filter(pod -> Restarts.isFollowed(pod, List.of())).ifPresent(pod -> {
                // the runs without faults are kept for the whole test
                pod.keySet().removeAll(Set.of("spec", "status"));
                Json.object(pod, "metadata").remove("managedFields");
                pods.add(new StalePods.Pod(pod, settings));
            });
        });
        return new StalePods.Moment(pods, read(referenced));
    }

    /** The values of the operator's Secrets until now. */
    public Passwords passwords() {
        return new Passwords(disturbed ? Map.of() : firstPasswords, read(ownSecrets));
    }

    /** The pods until now. */
    public StalePods pods() {
        return new StalePods(
                Stream.concat(edits.stream(), Stream.of(readPods())).toList());
    }
}
