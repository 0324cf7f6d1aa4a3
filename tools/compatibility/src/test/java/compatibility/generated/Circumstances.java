package compatibility.generated;

import static compatibility.generated.ProgramRun.CORE;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.yaml.snakeyaml.Yaml;

/** How an operator is installed, and what people do to its objects. */
final class Circumstances {
    private static final String SECRET = CORE + "secrets/a-secret";

    record FormerStatus() {}

    private Circumstances() {}

    static void addTo(Vocabulary words) {
        Map<String, Consumer<ProgramRun>> all = words.circumstances;
        all.put(
                "@narrow-roles",
                run -> run.granted = "'apps','apps/status','apps/finalizers','events','configmaps','secrets',"
                        + "'statefulsets','jobs','rolebindings','roles','serviceaccounts'");
        all.put("@forbidden-namespace", Circumstances::watchForbiddenNamespace);
        all.put("@older-crd", Circumstances::installOlderCrd);
        all.put(
                "@supplied-secret",
                run -> run.create(
                        CORE + "secrets", "{'metadata':{'name':'a-secret'},'stringData':{'password':'supplied'}}"));
        all.put("@restarted", run -> run.incidents.add(run.sim::crash));
        all.put(
                "@secret-lost",
                run -> run.incidents.add(() -> run.cluster.get(SECRET).ifPresent(any -> run.cluster.delete(SECRET))));
        all.put(
                "@secret-edited",
                run -> run.incidents.add(() -> run.cluster.patchIfThere(
                        SECRET, "{\"stringData\":{\"applied\":\"edited\",\"added\":\"edited\"}}")));
        all.put(
                "@annotations-lost",
                run -> run.incidents.add(
                        () -> run.cluster.patch(ProgramRun.RESOURCE, "{\"metadata\":{\"annotations\":null}}")));
        all.put("@copied", run -> run.incidents.add(() -> copy(run, "default", "b")));
        all.put("@copied-elsewhere", run -> run.incidents.add(() -> copy(run, "other", "a")));
    }

    private static void watchForbiddenNamespace(ProgramRun run) {
        run.grantedIn = List.of("default");
        run.controller = run.controller.watches(
                V1ServiceAccount.class,
                account -> Set.of(new ResourceKey(account.getMetadata().getNamespace(), "a")));
        run.operator = run.operator.namespaces(List.of("default", "other")).skipForbiddenNamespaces();
    }

    private static void installOlderCrd(ProgramRun run) {
        String older = Crd.hub(Kind.of("example.com", "v1", "App", App.Spec.class, FormerStatus.class))
                .yaml();
        run.cluster.create(new Gson().toJsonTree(new Yaml().<Object>load(older)).getAsJsonObject());
        run.operator = run.operator.crdPolicy(CrdPolicy.CHECK);
    }

    /** Applies an export of the resource under another name. */
    private static void copy(ProgramRun run, String namespace, String name) {
        JsonObject export = run.cluster.get(ProgramRun.RESOURCE).orElseThrow().deepCopy();
        export.remove("status");
        export.getAsJsonObject("metadata").keySet().retainAll(Set.of("labels", "annotations"));
        export.getAsJsonObject("metadata").addProperty("name", name);
        run.cluster.create(App.collection(namespace), export.toString());
    }
}
