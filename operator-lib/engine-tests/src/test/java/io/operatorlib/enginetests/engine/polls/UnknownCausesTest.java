package io.operatorlib.enginetests.engine.polls;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.ExternalState;
import io.operatorlib.ExternalState.Cause;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.testing.ApiFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Unknown external state has a typed cause. */
class UnknownCausesTest {
    record Answer(String text) {}

    record Touch() implements ExternalAction {}

    private final World world = new World();
    private final List<Optional<Cause>> causes = new ArrayList<>();
    private Callable<Answer> source = () -> new Answer("fine");
    private boolean touch;
    private String firstOutcome = "True Reconciled";

    @AfterEach
    void end() {
        world.close();
    }

    private void start(Controller<GreetingSpec, GreetingStatus> controller) {
        world.start(controller.handles(Touch.class, (_, _, _) -> {}).reconcile(seen -> {
            causes.add(seen.whyUnknown(Answer.class));
            var plan = Plan.of(new GreetingStatus(1));
            boolean now = touch && seen.externalState(Answer.class).known().isPresent();
            touch &= !now;
            return now ? plan.run(new Touch()).requeueAfter(Duration.ofSeconds(1)) : plan;
        }));
        world.greet("hello", "login");
        world.settle("hello", firstOutcome);
    }

    private void startPolling() {
        start(Controller.of(World.GREETING).polls(Answer.class, Duration.ofSeconds(10), _ -> source.call()));
    }

    private Optional<Cause> later() {
        world.sim.pass(World.SOON);
        return causes.get(causes.size() - 1);
    }

    private Answer slowly(int seconds) throws InterruptedException {
        world.schedulerOfOperator().sleep(Duration.ofSeconds(seconds));
        return new Answer("late");
    }

    @Test
    void aPendingStateTellsWhatItWaitsFor() {
        source = () -> slowly(3);
        touch = true;
        startPolling();
        assertThat(later()).isEmpty();
        world.patchGreeting("hello", "{'spec':{'text':'other'}}");
        assertThat(later()).isEmpty();

        assertThat(causes.stream().flatMap(Optional::stream).map(Cause::type).distinct())
                .containsExactly(Cause.Type.NOT_POLLED, Cause.Type.ACTION_RAN, Cause.Type.SPEC_CHANGED);
    }

    @Test
    void aTimeoutIsToldFromExceptionsAndThoseFromEachOtherWhateverTheirMessages() {
        startPolling();

        source = () -> slowly(60);
        assertThat(later()).contains(Cause.of(Cause.Type.TIMEOUT));

        var refused = new ConnectException("no answer within 5000 ms");
        source = () -> {
            throw new UncheckedIOException("no answer within 5000 ms", refused);
        };
        assertThat(later().map(Cause::type)).contains(Cause.Type.SOURCE_FAILED);
        assertThat(later().flatMap(cause -> cause.thrown(IOException.class))).containsSame(refused);

        source = () -> {
            throw new IllegalStateException("no answer within 5000 ms");
        };
        assertThat(later().flatMap(cause -> cause.thrown(IOException.class))).isEmpty();
        int reconciles = causes.size();
        assertThat(later().flatMap(cause -> cause.thrown(IllegalStateException.class)))
                .isPresent();
        assertThat(causes).as("a repeated failure is no change").hasSize(reconciles);
    }

    @Test
    void aSourceThatThrowsAnErrorDoesNotStopPolling() {
        source = () -> {
            throw new NoClassDefFoundError("com/example/Driver");
        };
        firstOutcome = "False PollFailed";
        startPolling();
        world.sim.pass(Duration.ofMinutes(6));

        assertThat(later().flatMap(cause -> cause.thrown(NoClassDefFoundError.class)))
                .isPresent();
        assertThat(world.running.get(0).healthy()).isTrue();
    }

    @Test
    void aReadTellsAMissingObjectFromAUselessOneAndFromARefusal() {
        start(Controller.of(World.GREETING)
                .reads(
                        V1Secret.class,
                        Answer.class,
                        (_, secrets) -> withoutKey(secrets.apply("login").orElseThrow())));
        assertThat(later().map(Cause::type)).contains(Cause.Type.NOT_FOUND);

        world.post("/api/v1/namespaces/default/secrets", "{'metadata':{'name':'login'}}");
        assertThat(later().map(Cause::type)).contains(Cause.Type.SOURCE_FAILED);

        for (int code : new int[] {403, 500}) {
            var refusal = new ApiFault.Refuse(request -> request.path().contains("secrets"), code, "No", Duration.ZERO);
            world.sim.begin(refusal);
            // only a new version needs a request
            world.patch("/api/v1/namespaces/default/secrets/login", "{'stringData':{'code':'" + code + "'}}");
            assertThat(later().map(Cause::type))
                    .contains(code == 403 ? Cause.Type.FORBIDDEN : Cause.Type.REQUEST_FAILED);
            world.sim.end(refusal);
        }
    }

    private static Answer withoutKey(V1Secret secret) {
        throw new IllegalStateException(secret.getMetadata().getName() + " has no key password");
    }

    @Test
    void aUnitTestGivesACauseOrGetsTheUsualOne() {
        var builder = Observed.of(World.GREETING, "default", "hello", new GreetingSpec("a", List.of()));
        assertThat(builder.build().whyUnknown(Answer.class)).contains(Cause.of(Cause.Type.NOT_POLLED));

        builder.externalState(Answer.class, ExternalState.unknown("slow"), Cause.of(Cause.Type.TIMEOUT));
        assertThat(builder.build().whyUnknown(Answer.class)).contains(Cause.of(Cause.Type.TIMEOUT));

        builder.externalState(Answer.class, ExternalState.unknown("down"));
        assertThat(builder.build().whyUnknown(Answer.class)).contains(Cause.of(Cause.Type.SOURCE_FAILED));
    }
}
