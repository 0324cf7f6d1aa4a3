package io.operatorlib.enginetests.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.enginetests.programs.Program.Feature;
import io.operatorlib.enginetests.programs.Program.Move;
import io.operatorlib.enginetests.programs.Program.Option;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import testsupport.Sampled;
import testsupport.Samples;

/** Generated programs in the simulation. */
class GeneratedProgramsTest {
    private static final String REPLAY = "\nreplay: mvn -q -Dfast -pl :operator-lib-engine-tests -am test"
            + " -Dtest=GeneratedProgramsTest -Dsurefire.failIfNoSpecifiedTests=false -Doperatorlib.programs.replay=";

    @Test
    @Sampled
    void noProgramLosesDataRepeatsWorkOrReportsSuccessFalsely() {
        var byRule = new TreeMap<String, String>();
        for (long seed : Program.seeds(Samples.size("operatorlib.programs", 8, 40))) {
            Trial.simulate(Program.seeded(seed))
                    .ifPresent(found ->
                            byRule.computeIfAbsent(found.rule, any -> Trial.explain(seed, found) + REPLAY + seed));
        }
        assertThat(byRule)
                .withFailMessage(() -> String.join("\n\n", byRule.values()))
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

        assertThat(found.map(violation -> violation.rule)).contains("no progress");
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
