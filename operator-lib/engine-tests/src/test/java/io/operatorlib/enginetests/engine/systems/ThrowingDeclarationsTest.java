package io.operatorlib.enginetests.engine.systems;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Resource;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.enginetests.engine.systems.Broker.Status;
import io.operatorlib.external.ExternalSystem;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A function in the declaration of a system is the author's code, and can throw for one resource, as on a field that is null. */
class ThrowingDeclarationsTest {
    private static final String BREAK = "{'metadata':{'labels':{'broken':''}}}";
    private static final String MEND = "{'metadata':{'labels':{'broken':null}}}";

    private final Broker broker = new Broker();

    enum Declared implements UnaryOperator<ExternalSystem<Spec, Status>> {
        KEPT_IF,
        CREDENTIALS,
        SERVER;

        @Override
        public ExternalSystem<Spec, Status> apply(ExternalSystem<Spec, Status> system) {
            return switch (this) {
                case KEPT_IF -> system.keptIf(tenant -> answer(tenant, false));
                case CREDENTIALS -> system.credentials(tenant -> answer(tenant, "admin"));
                case SERVER -> system.server(tenant -> answer(tenant, "east"));
            };
        }

        private static <V> V answer(Resource<Spec, Status> tenant, V value) {
            if (tenant.meta().labels().containsKey("broken")) {
                throw new IllegalStateException("the policy is missing");
            }
            return value;
        }
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @EnumSource
    void theStatusShowsTheExceptionAndOtherResourcesGoOn(Declared function) {
        broker.start(function);
        broker.declare("a", 1, "x");

        broker.patch("a", BREAK);
        broker.declare("a", 2, "x");
        broker.declare("b", 1, "y");

        assertThat(broker.status("a")).contains("the policy is missing");
        assertThat(broker.isReady("a")).isFalse();
        assertThat(broker.isReady("b")).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aDeletionSaysWhyItWaitsAndEndsAfterTheCorrection(Declared function) {
        broker.start(function);
        broker.declare("a", 1, "x");
        broker.patch("a", BREAK);

        broker.delete("a");

        assertThat(broker.status("a")).contains("the policy is missing");
        assertThat(broker.queues.objects()).containsOnlyKeys("x");

        broker.patch("a", MEND);
        broker.sim.pass(Duration.ofMinutes(5));

        assertThat(broker.exists("a")).isFalse();
        assertThat(broker.queues.objects()).isEmpty();
    }
}
