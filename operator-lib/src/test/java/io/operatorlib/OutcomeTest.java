package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Outcome.Cause;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The failures that a unit test gives to its reconciler. */
class OutcomeTest {
    record Call(String name) implements ExternalAction {}

    private static final Plan<Void> EMPTY = Plan.withoutStatus();
    private static final V1Job JOB = new V1Job().metadata(new V1ObjectMeta().name("a"));

    private static Outcome.Failed forbid(Plan<?> step) {
        return Outcome.Failed.of(step, Cause.FORBIDDEN, "Forbidden", "exceeded quota");
    }

    @Test
    void aFailedApplyConcernsOnlyItsObject() {
        Outcome.Failed failed = forbid(EMPTY.apply(JOB));

        assertThat(failed.step()).isEqualTo("Apply Job a");
        assertThat(failed.cause()).isEqualTo(Cause.FORBIDDEN);
        assertThat(failed.refused()).isTrue();
        assertThat(failed.concerns("Job", "a")).isTrue();
        assertThat(failed.concerns("Job", "b")).isFalse();
        assertThat(failed.concerns("Pod", "a")).isFalse();
        assertThat(failed.concerns(new Call("a"))).isFalse();
        assertThat(failed.creates()).isFalse();
    }

    @Test
    void aDryRunCountsAsTheCreationThatItTries() {
        Outcome.Failed tried = forbid(EMPTY.dryRun(JOB));

        assertThat(tried.creates("Job")).isTrue();
        assertThat(tried.dryRun()).isTrue();
        assertThat(forbid(EMPTY.create(JOB)).dryRun()).isFalse();
    }

    @Test
    void aFailedActionConcernsOnlyAnEqualAction() {
        var failed = Outcome.Failed.of(EMPTY.run(new Call("a")), Cause.ACTION_FAILED, "NoQuorum", "no quorum");

        assertThat(failed.concerns(new Call("a"))).isTrue();
        assertThat(failed.concerns(new Call("b"))).isFalse();
        assertThat(failed.writes()).isFalse();
    }

    @Test
    void withoutAStepTheReconcilerHasFailed() {
        var failed = Outcome.Failed.of(EMPTY, Cause.RECONCILER_FAILED, "NullPointerException", "null");

        assertThat(failed.step()).isEqualTo("Plan");
        assertThat(failed.waiting()).isFalse();
    }

    @Test
    void theReasonWaitingMakesAWait() {
        assertThat(Outcome.Failed.of(EMPTY.waitUntil(false, "it is time"), Cause.OTHER, "Waiting", "")
                        .waiting())
                .isTrue();
    }

    @Test
    void aRepeatedFailureHasItsCountAndItsFirstTime() {
        Outcome.Failed first = forbid(EMPTY.apply(JOB));
        Instant since = Instant.parse("2030-01-01T00:00:00Z");

        Outcome.Failed repeated = first.repeated(5, since);

        assertThat(first.times()).isOne();
        assertThat(repeated.times()).isEqualTo(5);
        assertThat(repeated.since()).isEqualTo(since);
        assertThat(repeated)
                .isNotEqualTo(first)
                .isEqualTo(forbid(EMPTY.apply(JOB)).repeated(5, since));
    }

    @Test
    void aPlanThatDoesNotNameOneStepIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> forbid(EMPTY.apply(JOB).prune()));
        assertThatIllegalArgumentException().isThrownBy(() -> forbid(EMPTY.independently(part -> part.apply(JOB))));
    }
}
