package io.operatorlib.enginetests.engine.polls;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalState;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** External state follows what it is read from: the spec, other external state, and watched objects. */
class PollInputsTest {
    private static final Duration RARELY = Duration.ofMinutes(10);
    private static final Duration MOMENT = Duration.ofMillis(500);
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";

    record Answer(String text) {}

    record Password(String text) {}

    private final World world = new World();
    private final AtomicInteger polls = new AtomicInteger();

    /** For each reconcile the text of the spec and the answer. */
    private final List<String> seen = new ArrayList<>();

    /** Turns off the retries, so that only a changed input repeats a failed poll. */
    private boolean expectsFailedPolls;

    @AfterEach
    void end() {
        world.close();
    }

    private void start(
            Controller<GreetingSpec, GreetingStatus> controller,
            ExternalStateSource<GreetingSpec, GreetingStatus, String> source) {
        var options = ControllerOptions.of(World.GREETING);
        world.start(Operator.named("greeter")
                .controller(controller
                        .polls(Answer.class, RARELY, from -> {
                            polls.incrementAndGet();
                            return new Answer(source.poll(from));
                        })
                        .reconcile(from -> {
                            seen.add(text(from) + ":" + describe(from.externalState(Answer.class)));
                            return Plan.of(new GreetingStatus(1));
                        }))
                .options(expectsFailedPolls ? options.expectsFailedPolls() : options));
        world.greet("hello", "one");
        world.settle("hello");
    }

    private void start(ExternalStateSource<GreetingSpec, GreetingStatus, String> source) {
        start(Controller.of(World.GREETING), source);
    }

    private static String text(Observed<GreetingSpec, GreetingStatus> from) {
        return String.valueOf(from.spec().text());
    }

    private static String describe(ExternalState<Answer> state) {
        if (state instanceof ExternalState.Unknown<Answer> unknown) {
            return unknown.pending() ? "pending" : "failed";
        }
        return state.known().orElseThrow().text();
    }

    private void edit(String text, Duration wait) {
        world.patchGreeting("hello", "{'spec':{'text':'" + text + "'}}");
        world.sim.pass(wait);
    }

    private void secret(String name, String password) {
        world.post(SECRETS, "{'metadata':{'name':'" + name + "'},'stringData':{'password':'" + password + "'}}");
    }

    private static Password password(V1Secret secret) {
        return new Password(
                new String(Objects.requireNonNull(secret.getData()).get("password"), StandardCharsets.UTF_8));
    }

    private static Controller<GreetingSpec, GreetingStatus> readingTheNamedSecret() {
        return Controller.of(World.GREETING)
                .reads(
                        V1Secret.class,
                        Password.class,
                        (from, secrets) -> password(secrets.apply(text(from)).orElseThrow()));
    }

    private static String logIn(Observed<GreetingSpec, GreetingStatus> from) {
        return from.externalState(Password.class).known().orElseThrow().text();
    }

    @Test
    void aQuickSourceIsAskedBeforeTheEditIsReconciled() {
        start(PollInputsTest::text);
        seen.clear();

        edit("two", MOMENT);

        assertThat(seen).containsOnly("two:two");
    }

    @Test
    void anEditIsReconciledThoughTheAnswerIsTheSame() {
        start(_ -> "same");
        seen.clear();

        edit("two", MOMENT);

        assertThat(seen).containsOnly("two:same");
    }

    @Test
    void theStateOfASlowSourceIsPendingAndAPollOfAnEarlierSpecDoesNotCount() {
        start(from -> {
            world.schedulerOfOperator().sleep(Duration.ofSeconds(3));
            return text(from);
        });
        seen.clear();

        edit("two", Duration.ofSeconds(2));
        edit("three", World.SOON);

        assertThat(seen).containsOnly("two:pending", "three:pending", "three:three");
    }

    @Test
    void aFailureOfAnEarlierSpecIsNotReportedForTheNewOne() {
        expectsFailedPolls = true;
        start(from -> {
            world.schedulerOfOperator().sleep(Duration.ofSeconds(text(from).equals("one") ? 60 : 3));
            return text(from);
        });
        world.sim.pass(Duration.ofSeconds(10));
        seen.clear();

        edit("two", World.SOON);

        assertThat(seen).doesNotContain("two:failed").endsWith("two:two");
    }

    @Test
    void aChangedAnnotationIsPolledForAndAChangedStatusIsNot() {
        start(from -> from.meta().annotations().getOrDefault("id", "none"));
        seen.clear();

        world.patchStatus("hello", "{'status':{'pages':7}}");
        world.sim.pass(World.SOON);
        assertThat(polls).hasValue(1);
        world.patchGreeting("hello", "{'metadata':{'annotations':{'id':'17'}}}");
        world.sim.pass(MOMENT);

        assertThat(seen).doesNotContain("one:pending").endsWith("one:17");
    }

    @Test
    void aPollWaitsForTheObjectsThatTheSpecNames() {
        secret("one", "first");
        secret("two", "second");
        var answers = new ArrayList<String>();
        start(readingTheNamedSecret(), from -> {
            String answer = logIn(from);
            answers.add(text(from) + ":" + answer);
            return answer;
        });

        edit("two", MOMENT);

        assertThat(seen).isSubsetOf("one:pending", "one:first", "two:second").endsWith("two:second");
        assertThat(answers)
                .as("each poll has had its Secret")
                .hasSize(polls.get())
                .containsOnly("one:first", "two:second");
        assertThat(polls)
                .as("a poll that begins while its Secret arrives is repeated")
                .hasValueBetween(2, 3);
    }

    @Test
    void aPollIsRepeatedWhenTheSecretThatItReadsArrivesOrChanges() {
        expectsFailedPolls = true;
        start(readingTheNamedSecret(), PollInputsTest::logIn);
        assertThat(seen).endsWith("one:failed");

        secret("one", "first");
        world.sim.pass(Duration.ofSeconds(16));
        assertThat(seen).endsWith("one:first");

        world.patch(SECRETS + "/one", "{'stringData':{'password':'rotated'}}");
        world.sim.pass(Duration.ofSeconds(16));
        assertThat(seen).endsWith("one:rotated");
    }

    @Test
    void aFailedPollIsRepeatedWhenAWatchedSecretArrivesEvenWhileItRuns() {
        expectsFailedPolls = true;
        start(Controller.of(World.GREETING).watches(V1Secret.class, (_, _) -> true), from -> {
            world.schedulerOfOperator().sleep(Duration.ofSeconds(2));
            return password(from.watched(V1Secret.class).get(1)).text();
        });

        secret("a", "first");
        world.sim.pass(Duration.ofSeconds(1));
        secret("b", "second");
        world.sim.pass(Duration.ofSeconds(5));

        assertThat(seen).endsWith("one:second");
    }

    @Test
    void aFailedPollIsRepeatedWhenAnotherPollHasSucceeded() {
        start(
                Controller.of(World.GREETING).polls(Password.class, RARELY, _ -> {
                    world.schedulerOfOperator().sleep(Duration.ofSeconds(1));
                    return new Password("token");
                }),
                PollInputsTest::logIn);

        assertThat(seen).endsWith("one:token");
    }

    @Test
    void anInputThatAlwaysChangesDoesNotFloodASystemThatFails() {
        expectsFailedPolls = true;
        var counter = new AtomicInteger();
        start(
                Controller.of(World.GREETING)
                        .polls(
                                Password.class,
                                Duration.ofMillis(200),
                                _ -> new Password("token " + counter.incrementAndGet())),
                _ -> {
                    throw new IllegalStateException("down");
                });

        world.sim.pass(Duration.ofMinutes(1));

        assertThat(polls).hasValueBetween(5, 20);
    }
}
