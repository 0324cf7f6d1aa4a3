package compatibility.generated;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.crd.Crd;
import io.operatorlib.leader.LeaderElection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.yaml.snakeyaml.Yaml;

/** The objects of install manifests: those that the library generates, and the files of the checkout in the working directory. */
final class Installations {
    static final List<String> NAMES = List.of(
            "manifest --image=apps:1",
            "manifest --image=apps:1 --watch=shop",
            "etcd-operator/deploy/install.yaml",
            "postgres-operator-sketch/deploy/install.yaml");

    private Installations() {}

    static JsonObject describe(String name) throws IOException {
        boolean shipped = name.endsWith(".yaml");
        String yaml = shipped ? readWithoutVersion(Path.of(name)) : generate(name.substring(name.indexOf(' ') + 1));
        return describeObjects(yaml, shipped);
    }

    static JsonObject describe(Operator operator) {
        return describeObjects(operator.installManifest("--image=apps:1"), /* shipped= */ false);
    }

    private static JsonObject describeObjects(String yaml, boolean shipped) {
        var objects = new JsonObject();
        for (Object document : new Yaml().loadAll(yaml)) {
            if (new Gson().toJsonTree(document) instanceof JsonObject object) {
                String kind = object.get("kind").getAsString();
                JsonObject metadata = object.getAsJsonObject("metadata");
                if (shipped && kind.equals("CustomResourceDefinition")) {
                    // these schemas may grow, and CrdsTest judges how
                    object.getAsJsonObject("spec").remove("versions");
                    metadata.remove("annotations");
                }
                if (object.get("rules") instanceof JsonArray rules) {
                    object.add("rules", listPermissions(rules));
                }
                String namespace =
                        metadata.has("namespace") ? metadata.get("namespace").getAsString() + "/" : "";
                objects.add(kind + "/" + namespace + metadata.get("name").getAsString(), object);
            }
        }
        return objects;
    }

    private static String readWithoutVersion(Path manifest) throws IOException {
        String version = Files.readString(Path.of("operator-lib/bom/pom.xml")).split("</?version>")[1];
        return Files.readString(manifest).replace(version, "VERSION");
    }

    private static String generate(String options) {
        return Operator.named("apps")
                .crd(Crd.hub(App.KIND))
                .leaderElection(LeaderElection.lease("apps"))
                .controller(Controller.of(App.KIND)
                        .finalizer(App.FINALIZER)
                        .owns(V1Secret.class)
                        .owns(V1StatefulSet.class)
                        .reconcile(seen -> App.EMPTY))
                .installManifest(options.split(" "));
    }

    /** One entry for each verb and resource, since their order and their grouping into rules mean nothing. */
    private static JsonObject listPermissions(JsonArray rules) {
        var permissions = new JsonObject();
        for (JsonElement element : rules) {
            JsonObject rule = element.getAsJsonObject();
            String names = rule.has("resourceNames") ? " named " + rule.get("resourceNames") : "";
            for (JsonElement verb : rule.getAsJsonArray("verbs")) {
                for (JsonElement resource :
                        rule.getAsJsonArray(rule.has("resources") ? "resources" : "nonResourceURLs")) {
                    permissions.addProperty(
                            verb.getAsString() + " " + resource.getAsString() + " in " + rule.get("apiGroups") + names,
                            "allowed");
                }
            }
        }
        return permissions;
    }
}
