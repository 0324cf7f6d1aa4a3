package io.operatorlib.enginetests.formats;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecretEnvSource;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The successor of the operator that wrote {@code stored/rules-of-0.2/shops.yaml}. The README of that folder shows the former
 * reconciler. The finalizer, the children and the remembered values have kept their names, and the two controllers have got names.
 */
final class ShopOperator {
    record Spec(String source, String rotate, boolean dashboard, boolean hold) {}

    record Status(boolean imported) {}

    record Tell(String what) implements ExternalAction {}

    private static final Kind<Spec, Status> SHOP = Kind.of("example.com", "v1", "Shop", Spec.class, Status.class);

    private ShopOperator() {}

    static Operator create(Consumer<String> actions) {
        return Operator.named("shop-operator")
                .namespaces(List.of("shops"))
                .crd(Crd.hub(SHOP))
                .controller(Controller.of(SHOP)
                        .owns(V1Secret.class)
                        .owns(V1ConfigMap.class)
                        .owns(V1Job.class)
                        .owns(V1Deployment.class)
                        .handles(Tell.class, (tell, _, _) -> actions.accept(tell.what()))
                        .cleanup("example.com/shop", ShopOperator::close)
                        .reconcile("shop", ShopOperator::reconcile))
                .controller(Controller.of(SHOP)
                        .owns(V1ConfigMap.class)
                        .reconcile("dashboard", ShopOperator::showDashboard));
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        boolean imported = seen.remembered("imported").isPresent();
        var login = GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                .password("password");
        var web = Resources.deployment(
                seen.childMeta("web"), Map.of("shop", seen.meta().name()), 1, pods(seen, "web:1", "login", "Always"));
        var plan = Plan.of(new Status(imported))
                .generate(login.rotatedPer(seen.spec().rotate()))
                .apply(Rollout.of(seen, web))
                .apply(Rollout.of(seen, job(seen, "migration", "migration:1", "login"))
                        .oncePer("1"))
                .runOnce("announced", "yes", new Tell("announce"));
        return (imported ? plan : plan.and(importData(seen))).prune();
    }

    private static Plan<Status> importData(Observed<Spec, Status> seen) {
        String source = seen.spec().source();
        return Plan.<Status>withoutStatus()
                .apply(new V1Secret().metadata(seen.childMeta("source")).putStringDataItem("url", source))
                .apply(job(seen, "import", "import:" + source, "source"))
                .remember("imported", "yes");
    }

    private static Plan<Status> close(Observed<Spec, Status> seen) {
        return Plan.<Status>withoutStatus()
                .applyAndWait(Rollout.of(seen, job(seen, "last-backup", "backup:1", "login")))
                .waitUntil(!seen.spec().hold(), "spec.hold is false")
                .run(new Tell("unregister"));
    }

    private static Plan<Status> showDashboard(Observed<Spec, Status> seen) {
        var plan = Plan.<Status>withoutStatus();
        return (seen.spec().dashboard() ? plan.apply(new V1ConfigMap().metadata(seen.childMeta("dashboard"))) : plan)
                .prune();
    }

    private static V1Job job(Observed<Spec, Status> seen, String name, String image, String secret) {
        return new V1Job()
                .metadata(seen.childMeta(name))
                .spec(new V1JobSpec().backoffLimit(0).template(pods(seen, image, secret, "Never")));
    }

    private static V1PodTemplateSpec pods(
            Observed<Spec, Status> seen, String image, String secret, String restartPolicy) {
        var source = new V1EnvFromSource()
                .secretRef(new V1SecretEnvSource().name(seen.meta().name() + "-" + secret));
        return new V1PodTemplateSpec()
                .spec(new V1PodSpec()
                        .restartPolicy(restartPolicy)
                        .addContainersItem(
                                new V1Container().name("main").image(image).addEnvFromItem(source)));
    }
}
