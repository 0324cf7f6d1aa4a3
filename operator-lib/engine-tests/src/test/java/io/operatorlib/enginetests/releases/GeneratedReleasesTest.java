package io.operatorlib.enginetests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.enginetests.releases.Sequence.Move;
import io.operatorlib.enginetests.releases.Sequence.Verb;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Sampled;
import testsupport.Samples;

/** Generated sequences of releases in the simulation. */
class GeneratedReleasesTest {
    private static final String REPLAY = "\nreplay: tools/test GeneratedReleasesTest -Doperatorlib.releases.replay=";

    private Trials trials;

    @BeforeEach
    void prepare(@TempDir Path folder) throws Exception {
        trials = new Trials(folder);
    }

    @Test
    @Sampled
    void everyReleaseThatTheBuildAcceptsStartsAndKeepsEveryValue() {
        var byRule = new TreeMap<String, String>();
        for (long seed : Sequence.seeds(Samples.size("operatorlib.releases", 3, 60))) {
            trials.simulate(Sequence.seeded(seed))
                    .ifPresent(found ->
                            byRule.computeIfAbsent(found.rule, any -> trials.explain(seed, found) + REPLAY + seed));
        }
        assertThat(byRule)
                .withFailMessage(() -> String.join("\n\n", byRule.values()))
                .isEmpty();
    }

    @Test
    void aRollbackToAReleaseThatLacksTheStoredVersionPrunesNothing() {
        assertThat(trials.simulate(Sequence.of()
                        .then(Verb.ADD_VERSION)
                        .then(Verb.SKIP_RELEASE)
                        .then(Verb.PROMOTE)
                        .then(Verb.ADD_FIELD, Field.TIER, 0)
                        .then(Verb.RELEASE)
                        .then(Verb.PATCH, Field.TIER, 0)
                        .then(Verb.ROLL_BACK)))
                .isEmpty();
    }

    @Test
    void aMigrationThatRemovesAFieldDoesNotPass() {
        var promotion = Sequence.of()
                .then(Verb.ADD_VERSION)
                .then(Verb.RELEASE)
                .then(Verb.PROMOTE)
                .then(Verb.RELEASE);

        var found = trials.simulate(promotion, api -> new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                boolean migrates =
                        request.method() == Method.PATCH && request.path().endsWith("/v2/namespaces/sim/apps/b");
                return api.send(
                        migrates
                                ? request.withBody("application/merge-patch+json", "{\"spec\":{\"message\":null}}")
                                : request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        });

        assertThat(found.map(violation -> violation.rule)).contains("a declared value is missing");
    }

    @Test
    void aFailureShrinksToTheJavaOfItsCause() {
        var cause = new Move(Verb.PATCH, Field.TIER, 1);

        Sequence least = Sequence.seeded(1)
                .then(Verb.PATCH, Field.TIER, 1)
                .shrink(sequence -> sequence.moves().contains(cause));

        assertThat(least).hasToString("Sequence.of()\n    .then(Verb.PATCH, Field.TIER, 1)");
    }
}
