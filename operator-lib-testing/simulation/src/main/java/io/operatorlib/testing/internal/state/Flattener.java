package io.operatorlib.testing.internal.state;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Turns one object into its values by path, without those that tell only how its state was reached.
 *
 * <p>The rules for a simulation differ in two ways. It repeats exactly, so texts and the order of lists count as they
 * are. Its faults also hit the user's edits, so times and what the cluster assigns are left out instead of masked.
 */
public final class Flattener {
    private static final Set<String> HISTORY = Set.of(
            "metadata.managedFields",
            "metadata.uid",
            "metadata.generation",
            "metadata.resourceVersion",
            // the Java Operator SDK recognizes its own write by an ID of its process and the former resource version
            "metadata.annotations.javaoperatorsdk.io/previous",
            "metadata.creationTimestamp");

    private static final Set<String> ROLLOUTS = Set.of(
            "metadata.annotations.deployment.kubernetes.io/revision",
            "metadata.annotations.deprecated.daemonset.template.generation");

    /** The library puts it on a Job if a remembered value has changed while the Job ran. */
    private static final String RECORDED_BY = "operatorlib.io/recorded-by";

    /** Hashes of a StatefulSet's pod templates. The template itself is compared. */
    private static final Set<String> REVISIONS = Set.of("status.currentRevision", "status.updateRevision");

    /** The names of fields whose values the cluster assigns, wherever they are copied to. */
    private static final Set<String> ASSIGNED = Set.of(
            "uid",
            "resourceVersion",
            "generation",
            "observedGeneration",
            "creationTimestamp",
            "managedFields",
            "clusterIP",
            "clusterIPs",
            "nodePort");

    /** The ends of paths whose assigned values cannot be recognized by their form. */
    private static final List<String> ALLOCATED =
            List.of("resourceVersion", "ResourceVersion", "nodePort", "NodePort", "containerID");

    private static final Pattern REPLICA_SET = Pattern.compile("(?i)(replica ?set \"[^\"]*-)\\w+\"");

    /** Many operators add such a condition only when they see it become true, which depends on timing. */
    private static final Pattern PASSING_CONDITION = Pattern.compile(
            "(Progressing|InProgress|Reconciling|Updating|Upgrading|Scaling|Degraded|Stalled|Failed|Failure|Error)$");

    private final ObjectId id;
    private final JsonObject root;
    private final boolean simulated;
    private final boolean workload;
    private final UnaryOperator<String> mask;
    private final Map<String, Value> fields = new HashMap<>();

    private Flattener(ObjectId id, JsonObject root, boolean simulated, UnaryOperator<String> mask) {
        this.id = id;
        this.root = root;
        this.simulated = simulated;
        this.workload = id.group().equals("apps");
        this.mask = mask;
    }

    /** The fields of an object of a simulated cluster, in a new map. */
    public static Map<String, Value> simulated(ObjectId id, JsonObject object) {
        return new Flattener(id, object, true, text -> text).flatten();
    }

    /** The fields of an object of a cluster that runs in real time, with a mask applied to each key and text. */
    static Map<String, Value> real(ObjectId id, JsonObject object, UnaryOperator<String> mask) {
        return new Flattener(id, object, false, mask).flatten();
    }

    private Map<String, Value> flatten() {
        addMembers("", root);
        return fields;
    }

    private void addMembers(String prefix, JsonObject object) {
        object.asMap().forEach((name, value) -> {
            String path = prefix + mask.apply(name);
            if (!leavesOut(path, name)) {
                add(path, value);
            }
        });
    }

    private boolean leavesOut(String path, String name) {
        if (name.equals(RECORDED_BY)) {
            return true;
        }
        return simulated
                ? ASSIGNED.contains(name) || (workload && (ROLLOUTS.contains(path) || REVISIONS.contains(path)))
                : HISTORY.contains(path) || ROLLOUTS.contains(path) || name.equals(Snapshot.CONFLICT_ANNOTATION);
    }

    private void add(String path, JsonElement element) {
        if (element instanceof JsonObject object) {
            addMembers(path + ".", object);
        } else if (element instanceof JsonArray array) {
            List<String> keys = keys(path, array.asList());
            for (int i = 0; i < array.size(); i++) {
                String key = keys.isEmpty() || keys.get(i).isEmpty() ? Integer.toString(i) : keys.get(i);
                if (simulated || workload || !hasPassed(path, array.get(i))) {
                    add(path + "[" + key + "]", array.get(i));
                }
            }
        } else if (element instanceof JsonPrimitive value) {
            String text = value.getAsString();
            if (!simulated) {
                fields.put(path, maskValue(path, value));
            } else if (!isTime(text)) {
                fields.put(path, new Value('"' + text + '"', text));
            }
        }
    }

    private static boolean hasPassed(String list, JsonElement condition) {
        return list.endsWith(".conditions")
                && Json.text(condition, "status").equals("False")
                && PASSING_CONDITION.matcher(Json.text(condition, "type")).find();
    }

    private static boolean isTime(String text) {
        return text.startsWith("T", "yyyy-mm-dd".length())
                && text.indexOf('\n') < 0
                && Texts.TIME.matcher(text).lookingAt();
    }

    /** What identifies the items of a list regardless of their order; empty if the order counts. */
    private List<String> keys(String path, List<JsonElement> items) {
        if (simulated) {
            return path.equals("status.conditions") ? texts(items, "type") : List.of();
        }
        for (String key : List.of("name", "type")) {
            List<String> keys = path.equals("metadata.finalizers") ? texts(items) : texts(items, key);
            if (!keys.contains("") && new HashSet<>(keys).size() == items.size()) {
                return keys;
            }
        }
        return List.of();
    }

    private List<String> texts(List<JsonElement> items, String... path) {
        return items.stream().map(item -> mask.apply(Json.text(item, path))).toList();
    }

    private Value maskValue(String path, JsonPrimitive value) {
        String text = value.getAsString();
        if (new Field(id, path).isSecret()) {
            return new Value(Texts.concealed(Texts.withoutTimes(Texts.decoded(text))), text);
        }
        if (path.endsWith(".observedGeneration")) {
            boolean current = text.equals(Json.text(root, "metadata", "generation"));
            return Value.placeholder(current ? "<current generation>" : "<older generation>");
        }
        if (workload && REVISIONS.contains(path)) {
            boolean latest = text.equals(Json.text(root, "status", "updateRevision"));
            return Value.placeholder(latest ? Value.LATEST_REVISION : Value.OLDER_REVISION);
        }
        for (String end : ALLOCATED) {
            if (path.endsWith(end)) {
                return Value.placeholder("<allocated>");
            }
        }
        if (!value.isString()) {
            return new Value(text, text);
        }
        String shown = path.equals("metadata.name") ? id.name() : mask.apply(text);
        if (path.endsWith(".message")) {
            shown = REPLICA_SET.matcher(shown).replaceAll("$1*\"");
        }
        return new Value(new JsonPrimitive(shown).toString(), text);
    }
}
