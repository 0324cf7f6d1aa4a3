package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The event about a written child arrives so late that the operator asks for the child. */
class LaggingChildTest {
    @Test
    void aFailureOfThatRequestDoesNotStayInTheStatus() {
        try (var site = new SecretsWorld(1)) {
            site.world.greet("a", "one");
            site.start(Controller.of(World.GREETING)
                    .owns(V1Secret.class)
                    .reconcile(seen -> Plan.of(new GreetingStatus(1))
                            .apply(new V1Secret()
                                    .metadata(seen.childMeta("login")
                                            .putLabelsItem(
                                                    "text",
                                                    String.valueOf(seen.spec().text()))))));
            site.freezeSecrets(true);
            site.world.patchGreeting("a", "{'spec':{'text':'two'}}");
            site.pass();
            var refused = new AtomicBoolean();
            site.world.sim.begin(new ApiFault.Refuse(
                    request -> request.path().endsWith("/secrets/a-login") && !refused.getAndSet(true),
                    403,
                    "Forbidden",
                    Duration.ZERO));
            site.pass(Duration.ofSeconds(30));
            assertThat(site.reconciled("a")).startsWith("False Forbidden");

            site.freezeSecrets(false);
            site.pass(Duration.ofMinutes(1));

            assertThat(site.reconciled("a")).startsWith("True");
        }
    }
}
