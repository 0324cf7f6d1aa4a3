package io.operatorlib.enginetests.engine.caches;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A reconciler learns when {@link io.operatorlib.Observed#unknown} changes, although none of its objects does. */
class IncompleteObservationTest {
    private static final Operator OPERATOR = Operator.named("apps")
            .crd(Crd.hub(APP))
            .controller(Controller.of(APP)
                    .watches(V1ConfigMap.class, IncompleteObservationTest::findTarget)
                    .reconcile(seen -> Plan.of(Status.of(""))
                            .condition(Condition.ready(seen.unknown().isEmpty(), "Observed", ""))));

    private final Workshop shop = Workshop.simulated();

    private static Set<ResourceKey> findTarget(V1ConfigMap route) {
        String[] target = Objects.requireNonNull(route.getData())
                .getOrDefault("target", "")
                .split("/", -1);
        return Set.of(new ResourceKey(target[0], target[1]));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void theStatusFollowsATypoInAnUnconnectedObjectAndItsCorrection() {
        shop.create(MAPS, "{metadata:{name:route},data:{target:typo}}");
        shop.start(OPERATOR);
        shop.declare("a", "");
        shop.pass(Duration.ofSeconds(5));
        assertThat(shop.said("a", "Ready")).startsWith("False");

        shop.patch(MAPS, "route", "{data:{target:'shop/b'}}");
        shop.pass(Duration.ofSeconds(5));
        assertThat(shop.said("a", "Ready")).startsWith("True");

        shop.patch(MAPS, "route", "{data:{target:typo}}");
        shop.pass(Duration.ofSeconds(5));
        assertThat(shop.said("a", "Ready")).startsWith("False");
    }

    @Test
    void theStatusRecoversWhenAnEmptyNamespaceIsNoLongerForbidden() {
        shop.forbid("namespaces/" + shop.addNamespace());
        shop.start(OPERATOR);
        shop.declare("a", "");
        shop.pass(Duration.ofSeconds(5));
        assertThat(shop.said("a", "Ready")).startsWith("False");

        shop.allowAll();
        shop.pass(Duration.ofMinutes(2));

        assertThat(shop.said("a", "Ready")).startsWith("True");
    }
}
