package io.operatorlib.enginetests.engine.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Move;
import io.operatorlib.enginetests.engine.generated.Program.Option;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.SimulationFailure;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/** Generated programs in the simulation. */
@LargeOnly
class GeneratedProgramsTest {
    private static final String REPLAY = "\nreplay: mvn -q -pl :operator-lib-engine-tests -am test"
            + " -Dtest=GeneratedProgramsTest -Dsurefire.failIfNoSpecifiedTests=false -Doperatorlib.programs.replay=";

    @Slow
    @Test
    void noProgramLosesDataRepeatsWorkOrReportsSuccessFalsely() {
        simulateAll(Samples.size("operatorlib.programs", 5, 20), Program::seeded);
    }

    @Test
    @Sampled
    void programsAlsoSurviveExportsAndEarlyDeletionsAndNeverWaitNeedlessly() {
        simulateAll(Samples.size("operatorlib.programs", 5, 12), Program::seededWithEpisodes);
    }

    @Test
    @Sampled
    void withMarksOnClaimsProgramsAlsoSurviveLostVolumesReinstallationsAndFailedPods() {
        simulateAll(Samples.size("operatorlib.programs", 4, 12), Program::seededWithVolumes);
    }

    private static void simulateAll(int count, LongFunction<Program> generator) {
        var byRule = new TreeMap<String, String>();
        for (long seed : Program.seeds(count)) {
            Program program = generator.apply(seed);
            try {
                Trial.simulate(program)
                        .ifPresent(found -> byRule.computeIfAbsent(
                                found.rule, _ -> Trial.explain(seed, program, found) + REPLAY + seed));
            } catch (SimulationFailure e) {
                byRule.putIfAbsent(
                        "the simulation ends", "seed " + seed + ": " + e.getMessage() + "\n" + program + REPLAY + seed);
            }
        }
        assertThat(byRule)
                .withFailMessage(() -> String.join("\n\n", byRule.values()))
                .isEmpty();
    }

    @Test
    void aServerIsRolledOutAfterAnIndependentPartThatFails() {
        assertThat(Trial.simulate(Program.of(Trait.PRUNES)
                        .part(Feature.CREATED, Option.INDEPENDENTLY)
                        .part(Feature.SERVER)
                        .then(Move.RESTORE, Move.NEXT_VERSION)))
                .isEmpty();
    }

    @Slow
    @Test
    void programsEndInTheSameStateWithAndWithoutEachShortcut() {
        for (long seed : Program.seeds(Samples.size("operatorlib.programs", 1, 5))) {
            // few programs have successive applies by chance
            Program program =
                    Program.seeded(seed).part(Feature.SERVER).part(Feature.MAP).part(Feature.RENAMED);
            EndState plain = Trial.simulateToEnd(program.with(Trait.NO_SHORTCUTS));

            if (!program.history().contains(Move.DELETE)) {
                assertThat(plain.describe()).as(program + REPLAY + seed).isNotEmpty();
            }
            assertEndsIn(plain, program, seed);

            // together() sorts the applies, so a step that fails for good holds other children back than before
            Program together = program.with(Trait.TOGETHER);
            assertEndsIn(
                    plain.hasFailedPlan() ? Trial.simulateToEnd(together.with(Trait.NO_SHORTCUTS)) : plain,
                    together,
                    seed);
        }
    }

    private static void assertEndsIn(EndState expected, Program program, long seed) {
        EndState actual = Trial.simulateToEnd(program);
        boolean twoControllers = program.parts().stream().anyMatch(part -> part.is(Option.SECOND_CONTROLLER));

        assertThat(twoControllers ? actual.describeBeside(expected) : actual.describe())
                .as(program + REPLAY + seed)
                .containsExactlyElementsOf(twoControllers ? expected.describeBeside(actual) : expected.describe());
    }

    @Test
    void aRefusedChildThatNoWatchShowsIsNotTrackedAndForgottenWithoutEnd() {
        var program = Program.of(Trait.PRUNES, Trait.CLUSTER_SCOPED, Trait.REMOTE_UNWATCHED)
                .part(Feature.REMOTE, Option.REFUSABLE)
                .part(Feature.MAP, Option.SECOND_CONTROLLER)
                .then(Move.REFUSE, Move.DELETE, Move.CREATE);

        assertThat(Trial.simulate(program)).isEmpty();
    }

    @Test
    void anExportDoesNotSkipItsJob() {
        assertHolds(Program.of().part(Feature.FILLED).then(Move.EXPORT_TO_EMPTY_CLUSTER));
    }

    @Test
    void aPartThatIsTurnedOffAndOnDoesNotSkipItsJob() {
        assertHolds(Program.of(Trait.PRUNES)
                .part(Feature.FILLED, Option.OPTIONAL)
                .then(Move.TOGGLE_EXTRAS, Move.TOGGLE_EXTRAS));
    }

    @Test
    void aClaimIsNotPrunedBeforeItsCopy() {
        assertHolds(Program.of(Trait.PRUNES).part(Feature.COPIED).then(Move.TOGGLE_TYPO, Move.NEXT_VERSION));
    }

    @Test
    void aResumeOrAReinstallationRepeatsAnImportOnlyWithoutAMarkOnTheClaim() {
        assertOnlyRecordsOnTheResourceBreak(
                "an import over existing data (LOADED)",
                Program.of(Trait.PRUNES)
                        .part(Feature.LOADED, Option.OPTIONAL)
                        .then(Move.TOGGLE_EXTRAS, Move.TOGGLE_EXTRAS));
        assertOnlyRecordsOnTheResourceBreak(
                "an import over existing data (INITIALIZED)",
                Program.of().part(Feature.INITIALIZED).then(Move.REINSTALL));
    }

    @Test
    void anEmptyVolumeIsReadyOnlyWithoutAMarkOnTheClaim() {
        for (Feature feature : List.of(Feature.LOADED, Feature.INITIALIZED)) {
            assertOnlyRecordsOnTheResourceBreak(
                    "ready on an empty volume (" + feature + ")",
                    Program.of().part(feature).then(Move.LOSE_VOLUMES));
        }
    }

    @Test
    void aResourceReturnsAfterADeletionInTheForegroundThatNoOperatorHasSeen() {
        assertHolds(Program.of(Trait.PRUNES)
                .part(Feature.CLAIM)
                .part(Feature.PASSWORD)
                .part(Feature.REGISTRATION)
                .then(Move.STOP, Move.DELETE_IN_FOREGROUND, Move.START, Move.CREATE));
    }

    @Test
    void aNewResourceWithAnotherRequestStopsAtARetainedSecretUntilTheNextRequest() {
        assertHolds(Program.of(Trait.RETAINED_SECRETS, Trait.PRUNES)
                .part(Feature.ROTATED)
                .part(Feature.RENAMED)
                .then(Move.STOP, Move.NEXT_VERSION, Move.RESTORE, Move.START, Move.NEXT_VERSION));
    }

    @Test
    void aFailedPodKeepsNoChildThatIsTurnedOff() {
        assertHolds(Program.of(Trait.PRUNES)
                .part(Feature.SERVER)
                .part(Feature.MAP, Option.OPTIONAL)
                .then(Move.FAIL_PODS, Move.TOGGLE_EXTRAS));
    }

    private static void assertOnlyRecordsOnTheResourceBreak(String rule, Program program) {
        assertThat(Trial.simulate(program).map(found -> found.rule)).contains(rule);
        assertThat(Trial.simulate(program.with(Trait.MARKS_CLAIMS))).isEmpty();
    }

    @Test
    void aCopyUnderAnotherNameHasItsOwnAccount() {
        assertHolds(Program.of().part(Feature.ACCOUNT).then(Move.EXPORT_AS_COPY, Move.DELETE_COPY));
    }

    @Test
    void aDeletionBeforeReadinessWaitsForTheLastBackup() {
        assertHolds(Program.of().part(Feature.ACCOUNT).then(Move.TOGGLE_TYPO, Move.DELETE));
    }

    @Test
    void aCleanupUsesARestoredServerThatNoPlanHasAdopted() {
        assertThat(Trial.simulate(Program.of().part(Feature.ACCOUNT).then(Move.STOP, Move.RESTORE, Move.DELETE)))
                .isEmpty();
    }

    private static void assertHolds(Program program) {
        assertThat(Trial.simulate(program)).isEmpty();
    }

    @Test
    void aControllerPrunesNothingWhoseReplacementWaitsInAnother() {
        assertThat(Trial.simulate(Program.of(Trait.PRUNES)
                        .part(Feature.CLAIM, Option.WHEN_OPEN)
                        .part(Feature.ROUTED, Option.SECOND_CONTROLLER)
                        .part(Feature.RENAMED, Option.WHEN_READY)
                        .then(Move.TOGGLE_OPEN, Move.NEXT_VERSION)))
                .isEmpty();
    }

    @Test
    void aFailureEndsAlthoughAnotherControllerHasReportedItInTheSameWords() {
        assertThat(Trial.simulate(Program.of(Trait.PRUNES, Trait.CLUSTER_SCOPED, Trait.NAMED_LATER)
                        .part(Feature.MAP, Option.SECOND_CONTROLLER)
                        .then(Move.NEXT_RELEASE, Move.TOGGLE_OPEN, Move.START, Move.FORBID, Move.REORDER_CONTROLLERS)))
                .isEmpty();
    }

    @Test
    void twoControllersEachReportTheirOutdatedClaim() {
        assertThat(Trial.simulate(Program.of()
                        .part(Feature.DATABASE)
                        .part(Feature.DATABASE, Option.SECOND_CONTROLLER)
                        .then(Move.NEXT_VERSION)))
                .isEmpty();
    }

    @Test
    void anOperatorWhoseWritesAllFailDoesNotPass() {
        var found = Trial.simulate(Program.of().part(Feature.MAP), api -> new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return request.path().contains("/configmaps/") ? ApiResponse.of(403, "{}") : api.send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        });

        assertThat(found.map(violation -> violation.rule)).contains("needless waiting");
    }

    @Test
    void aFailureShrinksToTheJavaOfItsCause() {
        Program least = Program.seeded(1)
                .part(Feature.IMPORT, Option.OPTIONAL)
                .then(Move.REPLACE)
                .shrink(program -> program.history().contains(Move.REPLACE)
                        && program.parts().stream().anyMatch(part -> part.feature() == Feature.IMPORT));

        assertThat(least).hasToString("Program.of()\n    .part(Feature.IMPORT)\n    .then(Move.REPLACE)");
    }
}
