package io.operatorlib.enginetests.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.testing.ApiFault.Refuse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** When something that failed is tried again. */
class RetryTest {
    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

    private final AtomicInteger calls = new AtomicInteger();

    private World world(Refuse refusal) {
        var world = new World();
        world.sim.begin(refusal);
        world.start(Controller.of(World.GREETING).owns(V1ConfigMap.class).reconcile(seen -> {
            calls.incrementAndGet();
            return Plan.of(new GreetingStatus(1))
                    .apply(new V1ConfigMap()
                            .metadata(seen.childMeta("page"))
                            .data(Map.of("text", String.valueOf(seen.spec().text()))));
        }));
        world.greet("hello", "a");
        return world;
    }

    private static Refuse maps(int code, String reason, Duration retryAfter) {
        return new Refuse(
                request -> request.method().mutating() && request.path().contains("configmaps"),
                code,
                reason,
                retryAfter);
    }

    @Test
    void aControllerKeepsItsOwnDelaysBesideOtherOptions() {
        try (var world = new World()) {
            var attempts = new ArrayList<Duration>();
            world.greet("hello", "a");
            world.start(Operator.named("greeter")
                    .options(ControllerOptions.of(World.GREETING)
                            .retryDelays(Duration.ofSeconds(30), Duration.ofMinutes(3)))
                    .options(ControllerOptions.of(World.GREETING).adoptFieldsOf("former"))
                    .controller(Controller.of(World.GREETING).reconcile(_ -> {
                        attempts.add(world.sim.elapsed());
                        throw new IllegalStateException("not yet");
                    })));
            world.sim.pass(TEN_MINUTES);
            assertThat(attempts)
                    .extracting(at -> at.minus(attempts.get(0)).toSeconds())
                    .containsExactly(0L, 30L, 90L, 210L, 390L, 570L);
        }
    }

    @Test
    void optionsThatCannotWorkAreRefused() {
        var options = ControllerOptions.of(World.GREETING);
        assertThatThrownBy(() -> options.retryDelays(Duration.ZERO, TEN_MINUTES))
                .hasMessageContaining("1 ms <= first");
        assertThatThrownBy(() -> options.retryDelays(TEN_MINUTES, Duration.ofSeconds(1)))
                .hasMessageContaining("first <= longest");
        try (var world = new World()) {
            assertThatThrownBy(() -> Operator.named("greeter")
                            .options(options)
                            .start(world.sim.ports().environment()))
                    .hasMessageContaining("but no controller");
            assertThatThrownBy(() -> Operator.named("greeter")
                            .controller(Controller.of(World.GREETING).reconcile(_ -> Plan.withoutStatus()))
                            .options(options.retryDelays(TEN_MINUTES, TEN_MINUTES))
                            .options(options.retryDelays(Duration.ofSeconds(1), TEN_MINUTES))
                            .start(world.sim.ports().environment()))
                    .hasMessageContaining("different retryDelays");
        }
    }

    @Test
    void aFailedIndependentPartDoesNotCancelTheTimerOfItsPlan() {
        try (var world = new World()) {
            world.sim.begin(maps(422, "Invalid", Duration.ZERO));
            world.start(Controller.of(World.GREETING).owns(V1ConfigMap.class).reconcile(seen -> {
                calls.incrementAndGet();
                return Plan.of(new GreetingStatus(1))
                        .independently(Plan.<GreetingStatus>withoutStatus()
                                .apply(new V1ConfigMap().metadata(seen.childMeta("page"))))
                        .requeueAfter(Duration.ofMinutes(1));
            }));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofSeconds(210));
            assertThat(calls).hasValue(4);
        }
    }

    @Test
    void whatIsInvalidWaitsForAnObservedChange() {
        var refusal = maps(422, "Invalid", Duration.ZERO);
        try (var world = world(refusal)) {
            world.sim.pass(TEN_MINUTES.minusSeconds(30));
            assertThat(world.condition("hello", "Reconciled")).isEqualTo("False Invalid");
            assertThat(calls).hasValue(1);
            world.patchGreeting("hello", "{'spec':{'text':'b'}}");
            world.sim.pass(Duration.ofSeconds(5));
            assertThat(calls).as("the resource has changed").hasValue(2);
            world.sim.end(refusal);
            world.patchGreeting("hello", "{'spec':{'text':'c'}}");
            world.settle("hello");
            world.sim.quiet(TEN_MINUTES);
        }
    }

    @Test
    void whatRefusedItMayHaveChangedUnseenSoItIsTriedOnceInAWhile() {
        var refusal = maps(422, "Invalid", Duration.ZERO);
        try (var world = world(refusal)) {
            world.sim.pass(Duration.ofMinutes(1));
            world.sim.end(refusal);
            world.sim.pass(TEN_MINUTES);
            assertThat(world.condition("hello", "Reconciled")).isEqualTo("True Reconciled");
        }
    }

    @Test
    void whatIsForbiddenIsTriedAgainForEverForQuotasAndRolesChangeWithoutAWord() {
        var refusal = maps(403, "Forbidden", Duration.ZERO);
        try (var world = world(refusal)) {
            world.sim.pass(Duration.ofHours(1));
            assertThat(world.condition("hello", "Reconciled")).isEqualTo("False Forbidden");
            assertThat(calls.get()).isBetween(60, 90);
            world.sim.end(refusal);
            world.sim.pass(Duration.ofMinutes(2));
            assertThat(world.condition("hello", "Reconciled")).isEqualTo("True Reconciled");
        }
    }

    /** The API server gives such a refusal the code 400 if the webhook names none, but not its own reason. */
    @Test
    void whatAnAdmissionWebhookRefusesIsTriedAgainSoon() {
        for (String reason : List.of("", "too many sites in this namespace")) {
            calls.set(0);
            var refusal = maps(400, reason, Duration.ZERO);
            try (var world = world(refusal)) {
                world.sim.pass(Duration.ofMinutes(2));
                assertThat(calls.get()).isGreaterThan(5);
                assertThat(world.condition("hello", "Reconciled")).isEqualTo("False Http400");
                assertThat(world.conditionObject("hello", "Reconciled")
                                .orElseThrow()
                                .get("message")
                                .getAsString())
                        .contains(reason);
                world.sim.end(refusal);
                world.sim.pass(Duration.ofMinutes(2));
                assertThat(world.condition("hello", "Reconciled")).isEqualTo("True Reconciled");
            }
        }
    }

    @Test
    void aServerThatSaysWhenToComeBackIsHeeded() {
        var refusal = maps(429, "TooManyRequests", Duration.ofSeconds(50));
        try (var world = world(refusal)) {
            world.sim.pass(Duration.ofSeconds(45));
            assertThat(calls).hasValue(1);
            world.sim.end(refusal);
            world.sim.pass(Duration.ofSeconds(15));
            assertThat(calls.get()).isGreaterThan(1);
            assertThat(world.condition("hello", "Reconciled")).isEqualTo("True Reconciled");
        }
    }
}
