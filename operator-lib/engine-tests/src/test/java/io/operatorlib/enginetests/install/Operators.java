package io.operatorlib.enginetests.install;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ClusterRole;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PolicyRule;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.Installation;
import io.operatorlib.Operator;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.Plan;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.yaml.KubeYaml;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Operators to install, and readers of their manifests. */
final class Operators {
    /** Text that YAML, Helm or a format would change. */
    static final String AWKWARD = "on: {{ fail \"x\" }} %s #\n---\n\tgrüß ";

    static final Installation IMAGE = Installation.defaults().image("example.com/web:1.2.3");

    private static final Controller<?, ?> CONTROLLER =
            Controller.of(Websites.V2).owns(V1ConfigMap.class).reconcile(_ -> Plan.withoutStatus());

    static final Operator PLAIN = Operator.named("web")
            .crd(Crd.hub(Websites.V2))
            .controller(CONTROLLER)
            .installation(IMAGE);

    static final Operator FULL = Operator.named("web")
            .installation(IMAGE.env("TEXT", AWKWARD)
                    .env("EMPTY", "")
                    .podTemplate(template("""
                            spec:
                              securityContext: {runAsUser: 1000650000}
                              volumes: [{name: tmp, emptyDir: {}}]
                              containers:
                              - {name: proxy, image: "proxy:1"}
                              - {name: web, resources: {limits: {memory: 1Gi}}}
                            """))
                    .grant(new V1PolicyRule()
                            .addApiGroupsItem("")
                            .addResourcesItem("pods/exec")
                            .addVerbsItem("create"))
                    .withhold("configmaps", "delete")
                    .add(new V1ConfigMap()
                            .metadata(new V1ObjectMeta().name("settings"))
                            .putDataItem("y", AWKWARD))
                    .add(new V1ClusterRole().metadata(new V1ObjectMeta().name("web-user"))))
            .crd(Websites.CRD)
            .controller(CONTROLLER.watches(
                    Selection.of(V1Service.class).withField("metadata.namespace", "kube-public"), _ -> Set.of()))
            .leaderElection(LeaderElection.lease("web"))
            .webhookServer(ConversionServer.behindService("web-hooks").converting(Websites.CONVERSION))
            .admission(AdmissionWebhook.of(Websites.V2).validates(_ -> Verdict.allow()));

    private Operators() {}

    static PartialPodTemplate template(String yaml) {
        return PartialPodTemplate.of(KubeYaml.read(yaml).get(0));
    }

    static List<JsonObject> objects(String manifest) {
        return YamlReader.STRICT.objects(manifest);
    }

    static JsonObject spec(String manifest, String kind) {
        return objects(manifest).stream()
                .filter(object -> Json.text(object, "kind").equals(kind))
                .map(object -> Json.object(object, "spec"))
                .findFirst()
                .orElseThrow();
    }

    /** The operator's container. */
    static JsonObject container(String manifest) {
        var all = Json.objects(spec(manifest, "Deployment"), "template", "spec", "containers");
        return all.get(all.size() - 1);
    }

    /** Fails if a variable occurs twice. */
    static Map<String, String> env(String manifest) {
        return Json.objects(container(manifest), "env").stream()
                .collect(Collectors.toMap(each -> Json.text(each, "name"), each -> Json.text(each, "value")));
    }
}
