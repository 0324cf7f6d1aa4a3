package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.Marks;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Objects of the kinds that the operator watches, which have nothing to do with its resources. They lie in the resources'
 * namespace, have only the required fields, and half of their names begin like a resource's.
 *
 * <p><b>Guarantees.</b> The operator changes none of them, ends as it does without them, and has no effect when they change.
 */
public final class UnrelatedObjects {
    /** Of each kind; more than a scenario has objects of its own. */
    private static final int COUNT = 20;

    private static final String CONTAINERS = "\"containers\": [{\"name\": \"app\", \"image\": \"unrelated:1\"}]";
    private static final String JOB =
            "{\"suspend\": true, \"template\": {\"spec\": {\"restartPolicy\": \"Never\", " + CONTAINERS + "}}}";
    private static final String WORKLOAD = """
            {"spec": {"replicas": 0, "selector": {"matchLabels": {"unrelated": "true"}},
              "template": {"metadata": {"labels": {"unrelated": "true"}}, "spec": {%s}}}}""".formatted(CONTAINERS);

    /** The required fields of the kinds that have some. No controller of a simulated cluster has work with these objects. */
    private static final Map<String, String> REQUIRED = Map.ofEntries(
            Map.entry("pods", "{\"spec\": {\"nodeName\": \"elsewhere\", " + CONTAINERS + "}}"),
            Map.entry("services", "{\"spec\": {\"clusterIP\": \"None\"}}"),
            Map.entry("persistentvolumeclaims", """
                    {"spec": {"storageClassName": "elsewhere", "accessModes": ["ReadWriteOnce"],
                      "resources": {"requests": {"storage": "1Gi"}}}}"""),
            Map.entry("deployments.apps", WORKLOAD),
            Map.entry("statefulsets.apps", WORKLOAD),
            Map.entry("replicasets.apps", WORKLOAD),
            Map.entry("jobs.batch", "{\"spec\": " + JOB + "}"),
            Map.entry(
                    "cronjobs.batch",
                    "{\"spec\": {\"suspend\": true, \"schedule\": \"0 0 * * *\", \"jobTemplate\": {\"spec\": " + JOB
                            + "}}}"),
            Map.entry("poddisruptionbudgets.policy", "{\"spec\": {}}"),
            Map.entry("ingresses.networking.k8s.io", """
                    {"spec": {"defaultBackend": {"service": {"name": "unrelated", "port": {"number": 80}}}}}"""),
            Map.entry("rolebindings.rbac.authorization.k8s.io", """
                    {"roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "unrelated"}}"""));

    private UnrelatedObjects() {}

    /** One run, if the operator watches other kinds than those of its resources. */
    public static List<Trial> trials(Survey survey) {
        List<String> kinds = survey.watched().stream()
                .filter(resource -> survey.resourceKinds().stream().noneMatch(own -> isLike(own, resource)))
                .filter(resource -> History.isTracked(resource.replaceFirst("[.].*", "")))
                .filter(resource -> !resource.startsWith("customresourcedefinitions."))
                .toList();
        return kinds.isEmpty() || survey.resources().isEmpty()
                ? List.of()
                : List.of(new Trial(
                        "the cluster has " + COUNT + " unrelated objects of each watched kind",
                        stage -> play(stage, kinds, survey.resources().get(0))));
    }

    /** The operator may reconcile the other kinds of its own API group, too, although the scenario has none of them. */
    private static boolean isLike(String own, String resource) {
        String group = own.replaceFirst("^[^.]*", "");
        boolean custom = group.lastIndexOf('.') > 0 && !group.endsWith(".k8s.io");
        return resource.equals(own)
                || (custom && resource.replaceFirst("^[^.]*", "").equals(group));
    }

    private static void play(Stage stage, List<String> kinds, ObjectKey near) {
        var made = new ArrayList<ObjectKey>();
        // before the resource is reconciled for the first time, and when its namespace exists
        Runnable create = () -> kinds.forEach(resource -> made.addAll(create(stage, resource, near)));
        create.run();
        stage.playAndCompare(create);
        if (made.isEmpty()) {
            stage.impossible("no object of " + kinds + " can be made up");
            return;
        }
        made.forEach(id -> stage.api.patch(id, "", Json.parse("{\"metadata\": {\"labels\": {\"edited\": \"true\"}}}")));
        stage.sim.quiet(Stage.SETTLED);
        made.forEach(id -> stage.api.delete(id, "Background"));
        stage.sim.quiet(Stage.SETTLED);
    }

    private static List<ObjectKey> create(Stage stage, String resource, ObjectKey near) {
        boolean namespaced =
                stage.api.kind(resource).filter(ServedKind::namespaced).isPresent();
        String namespace = near.namespace().isEmpty() ? "default" : near.namespace();
        JsonObject manifest = Json.parse(REQUIRED.getOrDefault(resource, "{}"));
        return IntStream.range(0, COUNT)
                .mapToObj(i -> new ObjectKey(
                        resource,
                        namespaced ? namespace : "",
                        (i % 2 == 0 ? near.name() : "a") + "-" + Marks.MARK + "-" + i))
                .filter(id -> stage.history.get(id).isEmpty() && stage.api.create(id, manifest))
                .toList();
    }
}
