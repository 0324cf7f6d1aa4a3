package io.operatorlib.testing.chaos;

import static io.operatorlib.testing.chaos.Shops.failureOf;
import static io.operatorlib.testing.chaos.Shops.themed;
import static io.operatorlib.testing.chaos.Shops.withPage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Shops.Spec;
import io.operatorlib.testing.chaos.Shops.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;
import testsupport.Slow;

/** Correct operators that the checks report until their scenario declares what is intended. */
@LargeOnly
class SoundOperatorsTest {
    private static final int SEEDS = 2;
    private static final Duration PERIOD = Duration.ofMinutes(1);

    record Call(String theme) implements ExternalAction {}

    record Deployment(String theme, long id) {}

    /** @param report what the failure says without the declaration */
    record Example(
            ChaosScenario<SimCluster> scenario, String report, UnaryOperator<ChaosScenario<SimCluster>> declaration) {
        @Override
        public String toString() {
            return scenario.toString();
        }
    }

    static List<Example> examples() {
        return List.of(
                new Example(
                        heartbeat(), "ignoreEffects(\"heartbeat of books\")", it -> it.ignoreEffects("heartbeat of *")),
                new Example(
                        snapshots(),
                        "the operator wrote in a steady state",
                        it -> it.ignoreEffects("*/books-snapshot-*")
                                .ignoreEffects("*/shops/*/status")
                                .ignoreObjects("configmaps", "books-snapshot-*")
                                .ignoreField("shops", "status.number")),
                new Example(history(), "default/books: status.themes[", it -> it.ignoreField("shops", "status.themes")),
                new Example(
                        countedIds(),
                        "default/books: status.number",
                        it -> it.ignoreField("shops.zoo.operatorlib.io", "status.number")));
    }

    private static ChaosScenario<SimCluster> heartbeat() {
        return Shops.edited(ChaosScenario.of(
                "sends heartbeats",
                Shops.program(ports -> Shops.controller()
                        .handles(
                                Call.class,
                                (_, seen, _) -> ports.effect(
                                        "heartbeat of " + seen.meta().name(), () -> true, SoundOperatorsTest::noReply))
                        .reconcile(seen ->
                                withPage(seen, Status.NONE).run(new Call("")).requeueAfter(PERIOD)))));
    }

    private static ChaosScenario<SimCluster> snapshots() {
        return Shops.scenario("takes snapshots", seen -> {
            long slot = seen.now().getEpochSecond() / PERIOD.multipliedBy(5).toSeconds();
            return withPage(seen, new Status(List.of(), slot))
                    .apply(themed(seen, "snapshot-" + slot))
                    .requeueAfter(PERIOD);
        });
    }

    private static ChaosScenario<SimCluster> history() {
        return Shops.scenario("remembers earlier themes", seen -> {
            var themes = Stream.concat(
                    seen.status().orElse(Status.NONE).themes().stream(),
                    Stream.of(seen.spec().theme()));
            return withPage(seen, new Status(themes.distinct().toList(), 0));
        });
    }

    /** An external service gives each deployment of a theme the next number. */
    private static ChaosScenario<SimCluster> countedIds() {
        return Shops.edited(ChaosScenario.ofFixture(
                "shows a counted ID",
                sim -> {
                    var all = new ArrayList<>(List.of(new Deployment("", 0)));
                    var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
                    cluster.operator(Shops.program(ports -> Shops.controller()
                            .polls(Deployment.class, PERIOD, _ -> ports.call("get", () -> all.get(all.size() - 1)))
                            .handles(
                                    Call.class,
                                    (call, _, _) -> ports.effect(
                                            "deploy",
                                            () -> all.add(new Deployment(call.theme(), all.size())),
                                            SoundOperatorsTest::noReply))
                            .reconcile(seen -> seen.externalState(Deployment.class)
                                    .known()
                                    .map(last -> deploy(seen, last))
                                    .orElse(Plan.withoutStatus()))));
                    return cluster;
                },
                cluster -> cluster));
    }

    private static Plan<Status> deploy(Observed<Spec, Status> seen, Deployment last) {
        var plan = withPage(seen, new Status(List.of(), last.id()));
        return last.theme().equals(seen.spec().theme())
                ? plan
                : plan.run(new Call(seen.spec().theme()));
    }

    private static RuntimeException noReply() {
        return new UncheckedIOException(new IOException("no reply"));
    }

    @ParameterizedTest
    @MethodSource("examples")
    @Slow
    void theFailureSaysWhatToDeclareAndThenAllChecksPass(Example example, @TempDir Path folder) {
        var chaos = Chaos.of(Integer.getInteger(Chaos.SEEDS, SEEDS)).into(folder);
        assertThat(failureOf(() -> chaos.overtakingEdits(example.scenario())))
                .contains(example.report(), "ChaosScenario.ignore");
        var declared = example.declaration().apply(example.scenario());
        assertThat(chaos.every(5).crashPoints(declared).orThrow().runs()).isPositive();
        assertThat(chaos.every(8).missedEvents(declared).orThrow().runs()).isPositive();
        assertThat(chaos.every(5).overtakingEdits(declared).seeds()).isPositive();
        assertThat(chaos.withFreshStarts().play(declared).seeds()).isPositive();
    }

    @Test
    void aDeclarationHidesNothingElse(@TempDir Path folder) {
        var chaos = Chaos.of(1).into(folder);
        var history = history()
                .ignoreField("shops", "status.theme")
                .ignoreField("shop", "status")
                .ignoreObjects("shops", "book");
        assertThat(failureOf(() -> chaos.freshStarts(history))).contains("status.themes[0]");
        assertThat(failureOf(() -> chaos.play(snapshots().ignoreEffects("*/status"))))
                .contains("steady state: [PATCH /api/v1/namespaces/default/configmaps/books-snapshot-");
    }

    @Test
    void aDeclaredEffectMatchesACreationByTheNameOfItsObject(@TempDir Path folder) {
        var backups = Shops.scenario("creates backups", seen -> {
                    String name = "backup-" + seen.now().getEpochSecond() / 300;
                    var plan = withPage(seen, Status.NONE).requeueAfter(PERIOD);
                    return seen.owned(V1ConfigMap.class, name).isPresent()
                            ? plan
                            : plan.create(new V1ConfigMap().metadata(seen.ownedMeta(name)));
                })
                .ignoreObjects("configmaps", "backup-*");
        var chaos = Chaos.of(1).faults(0).into(folder);
        assertThat(chaos.play(backups.ignoreEffects("*/backup-*")).seeds()).isEqualTo(1);
        assertThat(failureOf(() -> chaos.play(backups.ignoreEffects("*/snapshot-*"))))
                .contains("steady state: [POST /api/v1/namespaces/default/configmaps");
    }

    @Test
    void declaredEffectsAreStillCrashPoints() {
        assertThat(Chaos.of(1)
                        .every(100)
                        .crashPoints(heartbeat().ignoreEffects("heartbeat *"))
                        .moments())
                .contains("heartbeat of books");
    }

    @ShortCase
    @Test
    void aMalformedDeclarationIsRefused() {
        assertThatThrownBy(() -> history().ignoreField("Shop", "status")).hasMessageContaining("plural in lower case");
        assertThatThrownBy(() -> history().ignoreField("shops", ".status")).hasMessageContaining("\"status.history\"");
        assertThatThrownBy(() -> history().ignoreObjects("shops", "default/books"))
                .hasMessageContaining("without its namespace");
        assertThatThrownBy(() -> history().convergesWithin(Duration.ZERO)).hasMessageContaining("positive");
    }

    @Test
    void anExpectationThatIgnoresAnEditCausesNoFalseAlarm() {
        var cached = EditBugsTest.afterAnyEdit()
                .get(0)
                .scenario(true)
                .patch("cache on", Shops.BOOKS, "{\"spec\": {\"cache\": true}}")
                .patch("cache off", Shops.BOOKS, "{\"spec\": {\"cache\": false}}");
        assertThat(Chaos.of(5).faults(0).edits(8).play(cached).seeds()).isEqualTo(5);
    }

    @Test
    void aLongerQuietTimeFindsARareWrite(@TempDir Path folder) {
        var hourly = Shops.scenario("counts hours", seen -> {
            var age = Duration.between(Objects.requireNonNull(seen.meta().creationTimestamp()), seen.now());
            return withPage(seen, new Status(List.of(), age.toHours())).requeueAfter(Duration.ofHours(1));
        });
        var chaos = Chaos.of(1).faults(0).edits(0).into(folder);
        assertThat(chaos.play(hourly).seeds()).isEqualTo(1);
        assertThat(failureOf(() -> chaos.play(hourly.quietFor(Duration.ofHours(2)))))
                .contains("shops/books/status");
    }

    @Test
    void aSlowChangeGetsMoreTime(@TempDir Path folder) {
        var slow = Shops.scenario("warms up", seen -> {
            long minutes = Math.min(
                    20,
                    Duration.between(Objects.requireNonNull(seen.meta().creationTimestamp()), seen.now())
                            .toMinutes());
            var status = new Status(List.of(), minutes);
            return minutes < 20 ? Plan.of(status).requeueAfter(PERIOD) : withPage(seen, status);
        });
        var chaos = Chaos.of(1).into(folder);
        assertThat(failureOf(() -> chaos.play(slow))).contains("Shop default/books", "convergesWithin");
        assertThat(chaos.play(slow.convergesWithin(Duration.ofMinutes(30))).seeds())
                .isEqualTo(1);
    }
}
