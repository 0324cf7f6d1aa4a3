package io.operatorlib.enginetests.crd.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.enginetests.crd.generated.Sequence.Move;
import io.operatorlib.enginetests.crd.generated.Sequence.Verb;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/** Generated sequences of releases in the simulation. */
@LargeOnly
class GeneratedReleasesTest {
    private static final String REPLAY = "\nreplay: tools/test GeneratedReleasesTest -Doperatorlib.releases.replay=";

    /** Only the annotation has the applied tier, until the last release. */
    static final Sequence HUB_GAINS_A_FIELD = Sequence.of()
            .then(Verb.ADD_VERSION)
            .then(Verb.ADD_FIELD, Field.TIER, 0)
            .then(Verb.RELEASE)
            .then(Verb.APPLY, Field.TIER, 0)
            .then(Verb.ADD_FIELD_EVERYWHERE, Field.TIER, 0)
            .then(Verb.RELEASE);

    private Trials trials;

    @BeforeEach
    void prepare(@TempDir Path folder) throws Exception {
        trials = new Trials(folder);
    }

    @Test
    @Sampled
    void everyReleaseThatTheBuildAcceptsStartsAndKeepsEveryValue() {
        var byRule = new TreeMap<String, String>();
        var failed = new ArrayList<Long>();
        for (long seed : Sequence.seeds(Samples.size("operatorlib.releases", 3, 60))) {
            trials.simulate(Sequence.seeded(seed)).ifPresent(found -> {
                failed.add(seed);
                byRule.computeIfAbsent(found.rule, _ -> trials.explain(seed, found) + REPLAY + seed);
            });
        }
        assertThat(byRule)
                .withFailMessage(() -> String.join("\n\n", byRule.values()) + "\nall failing seeds: " + failed)
                .isEmpty();
    }

    @Test
    void anUndecodableResourceCanBeCorrectedDuringAPromotion() {
        assertThat(trials.simulate(Sequence.of()
                        .then(Verb.ADD_UNSERVED_VERSION)
                        .then(Verb.RELEASE)
                        .then(Verb.PROMOTE)
                        .then(Verb.STORE_UNDECODABLE)
                        .then(Verb.RELEASE)
                        .then(Verb.ROLL_BACK)))
                .isEmpty();
    }

    @Test
    void aDefaultThatOnlyTheNewHubHasCostsNoValueAndNoChildInARollback() {
        assertThat(trials.simulate(Sequence.of()
                        .then(Verb.ADD_UNSERVED_VERSION)
                        .then(Verb.ADD_FIELD, Field.ARCHIVE, 0)
                        .then(Verb.RELEASE)
                        .then(Verb.CHANGE_DEFAULT, Field.ARCHIVE, 0)
                        .then(Verb.PROMOTE)
                        .then(Verb.ADD_FIELD_EVERYWHERE, Field.ARCHIVE, 2)
                        .then(Verb.RELEASE)
                        .then(Verb.ROLL_BACK)))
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
    void aPreservedValueMovesToTheHubAndItsManagerCanStillRemoveIt() {
        var attempts = new AtomicInteger();

        var found =
                trials.simulate(HUB_GAINS_A_FIELD.then(Verb.APPLY_WITHOUT, Field.TIER, 0), changeRequests(request -> {
                    // kube-apiserver ignores new managed fields if the webhook fails at that moment
                    boolean ignored = request.path().endsWith("/apps/a")
                            && String.valueOf(request.body()).contains("managedFields")
                            && attempts.incrementAndGet() == 1;
                    return ignored ? request.withBody("application/merge-patch+json", "{}") : request;
                }));

        assertThat(found).isEmpty();
        assertThat(attempts).hasValue(2);
    }

    @Test
    void aPreservedValueThatTheHubRefusesIsReportedOnce() {
        var refused = new AtomicInteger();
        var reported = new AtomicInteger();

        var found = trials.simulate(HUB_GAINS_A_FIELD, changeRequests(request -> {
            String body = String.valueOf(request.body());
            if (body.contains("ValuesNotConverted")) {
                reported.incrementAndGet();
            } else if (request.path().endsWith("/apps/a") && body.contains("\"tier\"")) {
                refused.incrementAndGet();
                return request.withBody("application/merge-patch+json", "{\"spec\":{\"tier\":1}}");
            }
            return request;
        }));

        assertThat(found.orElseThrow()).hasMessageContaining("TIER of a is '' in v1");
        assertThat(refused).hasValue(1);
        assertThat(reported).hasValue(1);
    }

    @Test
    void aHoldAfterARollbackNamesTheVersionThatHasTheField() {
        assertThat(trials.simulate(Sequence.of()
                        .then(Verb.ADD_VERSION)
                        .then(Verb.RELEASE)
                        .then(Verb.PROMOTE)
                        .then(Verb.ADD_FIELD_EVERYWHERE, Field.TIER, 0)
                        .then(Verb.RELEASE)
                        .then(Verb.APPLY, Field.TIER, 1)
                        .then(Verb.ROLL_BACK)
                        .then(Verb.REMOVE_UNKNOWN_FIELDS)))
                .isEmpty();
    }

    @Test
    void aValueThatARollbackMovesToTheAnnotationReturnsWithTheNextUpgrade() {
        assertThat(trials.simulate(Sequence.of()
                        .then(Verb.ADD_VERSION)
                        .then(Verb.ADD_FIELD, Field.TIER, 0)
                        .then(Verb.RELEASE)
                        .then(Verb.PROMOTE)
                        .then(Verb.ADD_FIELD_EVERYWHERE, Field.TIER, 3)
                        .then(Verb.RELEASE)
                        .then(Verb.APPLY, Field.TIER, 1)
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

        var found = trials.simulate(promotion, changeRequests(request -> {
            boolean migrates =
                    request.method() == Method.PATCH && request.path().endsWith("/v2/namespaces/sim/apps/b");
            return migrates
                    ? request.withBody("application/merge-patch+json", "{\"spec\":{\"message\":null}}")
                    : request;
        }));

        assertThat(found.map(violation -> violation.rule)).contains("a declared value is missing");
    }

    private static UnaryOperator<KubeApi> changeRequests(UnaryOperator<ApiRequest> change) {
        return api -> new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return api.send(change.apply(request));
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        };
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
