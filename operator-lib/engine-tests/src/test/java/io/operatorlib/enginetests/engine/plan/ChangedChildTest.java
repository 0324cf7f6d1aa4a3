package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.DEPLOYMENTS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentStrategy;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Ordinary changes of a child, which the generated plans have only for some seeds. */
class ChangedChildTest {
    private final Workshop shop = Workshop.simulated();

    @AfterEach
    void close() {
        shop.close();
    }

    private void edit(String before, String after) {
        shop.declare("a", before);
        shop.declare("a", after);
        assertThat(shop.said("a", "Reconciled")).startsWith("True");
    }

    @Test
    void anApplyRemovesAKeyWithWhichAConfigMapWasCreated() {
        shop.start(Controller.of(APP).owns(V1ConfigMap.class).reconcile(seen -> {
            var map = new V1ConfigMap().metadata(seen.ownedMeta("a"));
            Stream.of(text(seen).split(" ")).forEach(key -> map.putDataItem(key, "1"));
            var plan = Plan.of(Status.of(""));
            return seen.owned(V1ConfigMap.class).isEmpty() ? plan.create(map) : plan.apply(map);
        }));

        edit("x y", "x");

        assertThat(Json.object(shop.get(MAPS, "a"), "data").keySet()).containsExactly("x");
    }

    @Test
    void aKeyThatLeavesStringDataLeavesTheSecret() {
        shop.start(Controller.of(APP).owns(V1Secret.class).reconcile(seen -> {
            var secret = new V1Secret().metadata(seen.ownedMeta("a"));
            Stream.of(text(seen).split(" ")).forEach(key -> secret.putStringDataItem(key, "1"));
            return Plan.of(Status.of("")).apply(secret);
        }));

        edit("x y", "x");

        assertThat(Json.object(shop.get(KindRef.assumed("v1", "Secret"), "a"), "data")
                        .keySet())
                .containsExactly("x");
    }

    @Test
    void swappedInitContainersReachTheDeployment() {
        shop.start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            var deployment = Workshop.deployment(seen, new V1Container().image("app"));
            var pod = deployment.getSpec().getTemplate().getSpec();
            Stream.of(text(seen).split(" "))
                    .forEach(name -> pod.addInitContainersItem(
                            new V1Container().name(name).image(name)));
            return Plan.of(Status.of("")).apply(deployment);
        }));

        edit("migrate restore", "restore migrate");

        assertThat(Json.objects(shop.get(DEPLOYMENTS, "a"), "spec", "template", "spec", "initContainers"))
                .extracting(container -> Json.text(container, "name"))
                .containsExactly("restore", "migrate");
    }

    @Test
    void aDeploymentWithTheDefaultStrategyChangesToRecreate() {
        shop.start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            var deployment = Workshop.deployment(seen, new V1Container().image("app"));
            if (!text(seen).isEmpty()) {
                deployment.getSpec().strategy(new V1DeploymentStrategy().type(text(seen)));
            }
            return Plan.of(Status.of("")).apply(deployment);
        }));

        edit("", "Recreate");

        assertThat(Json.object(shop.get(DEPLOYMENTS, "a"), "spec", "strategy"))
                .isEqualTo(Json.parse("{type: Recreate}"));
    }
}
