package io.operatorlib.enginetests.engine.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** External actions whose effect shows late, or never. */
class RepeatedActionsTest {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The accounts that the service lists, and what else its answer contains. */
    record Accounts(List<String> names, long other) {}

    sealed interface Change extends ExternalAction {
        record Open(String customer, long request) implements Change {}

        record Close(String customer) implements Change {}
    }

    /** A service that lists a new account some time after it was opened. */
    private static final class Bank {
        private final World world;
        private final Duration delay;
        private final List<Long> opened = new ArrayList<>();
        private final List<String> names = new ArrayList<>();
        private Supplier<Long> other = () -> 0L;
        private Supplier<Long> request = () -> 0L;

        Bank(World world, Duration delay) {
            this.world = world;
            this.delay = delay;
        }

        Accounts list() {
            int listed = (int) opened.stream()
                    .filter(at -> world.sim.elapsed().toNanos() - at >= delay.toNanos())
                    .count();
            return new Accounts(List.copyOf(names.subList(0, Math.min(names.size(), listed))), other.get());
        }

        void change(Change change) {
            if (change instanceof Change.Open open) {
                opened.add(world.sim.elapsed().toNanos());
                names.add(open.customer());
            } else {
                names.clear();
                opened.clear();
            }
            world.sim.changed();
        }

        Controller<GreetingSpec, GreetingStatus> controller() {
            return Controller.of(World.GREETING)
                    .polls(Accounts.class, INTERVAL, _ -> list())
                    .handles(Change.class, (change, _, _) -> change(change))
                    .reconcile(seen -> {
                        var accounts = seen.externalState(Accounts.class).known();
                        var plan = Plan.of(new GreetingStatus(
                                accounts.map(known -> known.names().size()).orElse(-1)));
                        String customer = Objects.requireNonNull(seen.spec().text());
                        if (accounts.isEmpty()) {
                            return plan;
                        }
                        boolean listed = accounts.get().names().contains(customer);
                        if (customer.equals("nobody")) {
                            return accounts.get().names().isEmpty() ? plan : plan.run(new Change.Close(""));
                        }
                        return listed ? plan : plan.run(new Change.Open(customer, request.get()));
                    });
        }

        void start() {
            world.start(controller());
            world.greet("hello", "anna");
        }
    }

    @Test
    void anActionIsNotRepeatedBeforeItsEffectHadTimeToShow() {
        try (var world = new World()) {
            var bank = new Bank(world, Duration.ofSeconds(10));
            bank.start();
            world.sim.pass(Duration.ofSeconds(5));
            world.patchGreeting("hello", "{'spec':{'pages':['wakes it up']}}");
            world.sim.pass(Duration.ofMinutes(10));
            assertThat(bank.names).containsExactly("anna");
            assertThat(world.greeting("hello").orElseThrow().toString()).contains("\"pages\":1");
        }
    }

    @Test
    void anAnswerThatDiffersEachTimeIsNoSignOfTheEffect() {
        try (var world = new World()) {
            var bank = new Bank(world, Duration.ofSeconds(10));
            bank.other = () -> world.sim.elapsed().toNanos();
            bank.start();
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(bank.names).containsExactly("anna");
        }
    }

    @Test
    void anActionWhoseEffectNeverShowsIsRepeatedLessAndLessOften() {
        try (var world = new World()) {
            var bank = new Bank(world, Duration.ofDays(1));
            bank.start();
            world.sim.pass(Duration.ofMinutes(30));
            // after 30 s, 1 min, 2 min and 4 min, and then every 5 min
            assertThat(bank.names).hasSizeBetween(7, 10);
        }
    }

    @Test
    void actionsThatDifferEachTimeAndChangeNothingBackOffLikeAFailedStep() {
        try (var world = new World()) {
            var bank = new Bank(world, Duration.ofDays(1));
            bank.request = () -> world.sim.elapsed().toNanos();
            bank.start();
            world.sim.pass(Duration.ofMinutes(10));
            assertThat(bank.names).hasSizeBetween(5, 25);
        }
    }

    @Test
    void anotherActionIsRunAtOnceAndSoIsTheFirstOneAfterIt() {
        try (var world = new World()) {
            var bank = new Bank(world, Duration.ZERO);
            bank.start();
            for (int i = 0; i < 3; i++) {
                world.sim.eventually(INTERVAL, "opened", () -> bank.names.contains("anna"));
                world.sim.pass(Duration.ofSeconds(1));
                world.patchGreeting("hello", "{'spec':{'text':'nobody'}}");
                world.sim.eventually(INTERVAL, "closed", () -> bank.names.isEmpty());
                world.sim.pass(Duration.ofSeconds(1));
                world.patchGreeting("hello", "{'spec':{'text':'anna'}}");
            }
        }
    }

    @Test
    void anEffectThatSomebodyUndoesIsRestoredAtTheNextPoll() {
        try (var world = new World()) {
            var bank = new Bank(world, Duration.ZERO);
            bank.start();
            world.sim.eventually(INTERVAL, "opened", () -> bank.names.contains("anna"));
            world.sim.pass(INTERVAL.multipliedBy(2));
            bank.change(new Change.Close(""));
            world.sim.eventually(INTERVAL.multipliedBy(2), "opened again", () -> bank.names.contains("anna"));
        }
    }
}
