package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A watched object may have the name of the resource that refers to it. */
class SameNameTest {
    record Pin(int value) {}

    @Test
    void aTypoInASecretWithTheResourcesNameIsReportedUntilItIsCorrected() {
        var pins = Selection.of(V1Secret.class)
                .transform(Pin.class, secret -> new Pin(Integer.parseInt(SecretsWorld.password(secret))));
        try (var site = new SecretsWorld(1)) {
            site.secret("hello", "1");
            site.world.greet("hello", "hello");
            site.start(Controller.of(World.GREETING)
                    .owns(V1ConfigMap.class)
                    .references(pins, greeting -> Set.of(greeting.key()))
                    .reconcile(seen -> {
                        int pin = seen.watched(Pin.class).get(0).value();
                        return Plan.of(new GreetingStatus(pin))
                                .apply(new V1ConfigMap()
                                        .metadata(seen.ownedMeta("page"))
                                        .data(Map.of("pin", String.valueOf(pin))));
                    }));
            site.secret("hello", "2"); // the engine now counts the updates of the child
            site.pass();

            site.secret("hello", "three");
            site.pass();
            assertThat(site.reconciled("hello")).startsWith("False Undecodable");

            site.secret("hello", "3");
            site.pass();
            assertThat(site.shown("hello")).containsExactly(3L);
        }
    }
}
