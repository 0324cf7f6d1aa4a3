package bench;

import bench.GadgetOperator.GadgetSpec;
import bench.GadgetOperator.GadgetStatus;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1EnvVarSource;
import io.kubernetes.client.openapi.models.V1ObjectFieldSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The operator with five children on operator-lib. It is also compiled against the last release. */
public class FiveChildren {
    static Plan<GadgetStatus> reconcile(Observed<GadgetSpec, GadgetStatus> seen) {
        Reconciles.count();
        String name = seen.meta().name();
        var labels = Map.of("app", name);
        var config = new V1ConfigMap()
                .metadata(seen.ownedMeta(name))
                .data(Map.of("text", seen.spec().text()));
        var web = Rollout.of(seen, Resources.deployment(seen.ownedMeta(name), labels, 1, pods(name, config)));
        return Plan.of(new GadgetStatus(web.complete(), seen.meta().generation()))
                .apply(config)
                .apply(new V1Secret()
                        .metadata(seen.ownedMeta(name))
                        .data(Map.of("user", name.getBytes(StandardCharsets.UTF_8))))
                .apply(new V1ServiceAccount().metadata(seen.ownedMeta(name)))
                .apply(Resources.service(seen.ownedMeta(name), labels, Map.of("http", 8080)))
                .apply(web)
                .together()
                .condition(web.readyCondition());
    }

    static V1PodTemplateSpec pods(String name, V1ConfigMap config) {
        var container = new V1Container()
                .name("web")
                .image("example.com/web:1")
                // without apiVersion, which the API server adds
                .addEnvItem(new V1EnvVar()
                        .name("POD")
                        .valueFrom(
                                new V1EnvVarSource().fieldRef(new V1ObjectFieldSelector().fieldPath("metadata.name"))))
                .addEnvItem(Pods.envFromSecret("USER", name, "user"))
                .addVolumeMountsItem(new V1VolumeMount().name("config").mountPath("/config"))
                .readinessProbe(Pods.httpProbe("/ready", 8080));
        return new V1PodTemplateSpec()
                .metadata(
                        new V1ObjectMeta().putAnnotationsItem("bench.example.io/config", Resources.contentHash(config)))
                .spec(new V1PodSpec()
                        .serviceAccountName(name)
                        .addContainersItem(container)
                        .addVolumesItem(Pods.configMapVolume("config", name)));
    }

    public static void main(String[] args) {
        GadgetOperator.run(Controller.of(GadgetOperator.GADGET)
                .owns(V1ConfigMap.class)
                .owns(V1Secret.class)
                .owns(V1ServiceAccount.class)
                .owns(V1Service.class)
                .owns(V1Deployment.class)
                .reconcile(FiveChildren::reconcile));
    }
}
