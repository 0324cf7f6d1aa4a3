package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.ChildCases.SECRETS;
import static io.operatorlib.enginetests.engine.plan.CleanupCases.FINALIZER;
import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.DEPLOYMENTS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stays and what goes when a plan leaves something out, or when the operator cannot see everything. */
class OmissionsTest {
    private static final Plan<Status> EMPTY = Plan.of(Status.of(""));

    private final Workshop shop = Workshop.simulated();

    @AfterEach
    void close() {
        shop.close();
    }

    private static GeneratedSecret login(Observed<?, ?> seen) {
        return GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                .password("password");
    }

    @Test
    void aCleanupDoesNotEndWhileAWatchedNamespaceIsSkipped() {
        shop.forbid("namespaces/" + shop.addNamespace());
        shop.start(Operator.named("apps")
                .crd(Crd.hub(APP))
                .controller(Controller.of(APP)
                        .cleanup(FINALIZER, _ -> EMPTY)
                        .watches(V1Secret.class, _ -> Set.of(shop.key("a")))
                        .reconcile(_ -> EMPTY)));
        shop.declare("a", "");
        shop.client.delete(APPS, shop.key("a"), DeleteOptions.DEFAULT);
        shop.pass(Duration.ofMinutes(1));

        assertThat(shop.get(APPS, "a").toString()).contains(FINALIZER);
    }

    @Test
    void aRolloutThatLeavesOutItsReplicasKeepsThem() {
        shop.start(Controller.of(APP).owns(V1Deployment.class).reconcile(seen -> {
            var web = Workshop.deployment(seen, new V1Container().image("web"));
            web.getSpec().replicas(text(seen).isEmpty() ? null : Integer.valueOf(text(seen)));
            return EMPTY.apply(Rollout.of(seen, web));
        }));
        shop.declare("a", "5");
        shop.declare("a", "");

        assertThat(Json.number(0, shop.get(DEPLOYMENTS, "a"), "spec", "replicas"))
                .isEqualTo(5);
    }

    /** The created Secret lacks the record of generated keys, like one that f42bc985 has generated. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anApplyKeepsTheKeysOfACreatedSecret(boolean generated) {
        shop.start(Controller.of(APP).owns(V1Secret.class).reconcile(seen -> {
            var secret = new V1Secret().metadata(seen.childMeta("login")).putStringDataItem("user", text(seen));
            return seen.owned(V1Secret.class).isEmpty()
                    ? EMPTY.create(secret.putStringDataItem("password", "first"))
                    : (generated ? EMPTY.generate(login(seen)) : EMPTY).apply(secret);
        }));
        shop.declare("a", "ann");
        shop.declare("a", "bob");

        assertThat(Json.object(shop.get(SECRETS, "a-login"), "data").keySet()).containsOnly("password", "user");
    }

    @Test
    void anApplyRemovesCreatedKeysOfAConfigMapAndAPlanWithoutAStatusKeepsItsFields() {
        shop.start(Controller.of(APP).owns(V1ConfigMap.class).reconcile(seen -> {
            var map = new V1ConfigMap().metadata(seen.ownedMeta("a")).putDataItem(text(seen), "1");
            return seen.owned(V1ConfigMap.class).isEmpty()
                    ? Plan.of(Status.of("up")).create(map)
                    : Plan.<Status>withoutStatus().apply(map).condition(Condition.ready(false, "Stopped", "no server"));
        }));
        shop.declare("a", "created");

        shop.declare("a", "applied");

        assertThat(Json.object(shop.get(MAPS, "a"), "data").keySet()).containsOnly("applied");
        assertThat(Json.text(shop.get(APPS, "a"), "status", "phase")).isEqualTo("up");
    }
}
