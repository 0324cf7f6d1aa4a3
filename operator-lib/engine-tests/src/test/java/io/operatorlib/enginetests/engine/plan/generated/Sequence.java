package io.operatorlib.enginetests.engine.plan.generated;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Successive desired states of one child, made from a seed.
 *
 * @param untyped whether the plan has the object as JSON, and not in its model class or record
 * @param created whether the first plan creates the object, and only the later ones apply it
 * @param shared whether another client applies to the object, too
 */
record Sequence(long seed, ChildKind kind, boolean untyped, boolean created, boolean shared, List<Step> steps) {
    static final int STEPS = 8;

    /**
     * One state.
     *
     * @param foreign whether the other client applies its fields before; the desired object is then the same as before
     */
    record Step(JsonObject desired, boolean foreign) {}

    static Sequence of(long seed) {
        var random = new SplittableRandom(seed);
        ChildKind kind = List.of(ChildKind.values()).get((int) (seed % ChildKind.values().length));
        boolean shared = random.nextInt(3) == 0;
        var choices = new Choices(random.split(), !shared);
        var steps = new ArrayList<Step>();
        for (int i = 0; i < STEPS; i++) {
            boolean foreign = shared && i > 0 && random.nextInt(4) == 0;
            if (i > 0 && !foreign && random.nextInt(10) > 0) {
                choices.change();
            }
            String metadata = Choices.object(
                    "'name':'" + name(seed) + "'",
                    choices.map("labels", "'a':'1'", "'b':''", "'c':'3'"),
                    choices.map("annotations", "'example.com/a':" + choices.one("note", "'1'", "'1.0'")));
            steps.add(new Step(object(kind, kind.body(choices), metadata), foreign));
        }
        return new Sequence(seed, kind, random.nextInt(3) == 0, random.nextInt(3) == 0, shared, steps);
    }

    private static JsonObject object(ChildKind kind, String body, String metadata) {
        JsonObject object = Json.parse(body.replace('\'', '"'));
        object.addProperty("apiVersion", kind.ref().apiVersion());
        object.addProperty("kind", kind.ref().kind());
        object.add("metadata", Json.parse(metadata.replace('\'', '"')));
        return object;
    }

    private static String name(long seed) {
        return "s" + seed;
    }

    String name() {
        return name(seed);
    }

    /** What the other client applies. */
    JsonObject foreign() {
        return object(kind, kind.foreign, "{'name':'" + name() + "','labels':{'theirs':'1','a':'changed'}}");
    }

    /** The object of a step as a reconciler would build it. The library's own codec takes no part in that. */
    KubernetesObject planned(int step, V1OwnerReference owner) {
        JsonObject json = steps.get(step).desired().deepCopy();
        var owners = new JsonArray();
        owners.add(JSON.getGson().toJsonTree(owner));
        json.getAsJsonObject("metadata").add("ownerReferences", owners);
        if (untyped) {
            return new DynamicKubernetesObject(json);
        }
        if (kind == ChildKind.FIREWALL) {
            return ChildKind.FIREWALLS.object(
                    JSON.getGson().fromJson(json.get("metadata"), V1ObjectMeta.class),
                    new Gson().fromJson(json.get("spec"), ChildKind.FirewallSpec.class));
        }
        return (KubernetesObject) JSON.getGson().fromJson(json, kind.model);
    }

    @Override
    public String toString() {
        return "seed " + seed + " (" + kind.ref().kind() + (untyped ? ", untyped" : "") + (created ? ", created" : "")
                + (shared ? ", shared" : "") + ")";
    }
}
