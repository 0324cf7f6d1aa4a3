package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Joined plans, causes of failures, and hashes of content. */
class PlanValuesTest {
    record Call(String name) implements ExternalAction {}

    @Test
    void aJoinedPlanHasTheStepsOfBothAndTheLaterReports() {
        var one = Plan.of("one")
                .run(new Call("a"))
                
                .event("Seen", "a")
                .requeueAfter(Duration.ofMinutes(1))
                .condition(Condition.ready(true, "One", ""))
                .condition(Condition.of("Kept", true, "One", ""));
        var other = Plan.<String>withoutStatus()
                .run(new Call("b"))
                
                .event("Seen", "a")
                .requeueAfter(Duration.ofSeconds(1))
                .condition(Condition.ready(false, "Other", ""));

        assertThat(one.and(other))
                .isEqualTo(Plan.of("one")
                        .run(new Call("a"))
                        .run(new Call("b"))
                        
                        .event("Seen", "a")
                        .condition(Condition.of("Kept", true, "One", ""))
                        .condition(Condition.ready(false, "Other", ""))
                        .requeueAfter(Duration.ofSeconds(1)));
        assertThat(one.and(Plan.of("two")).status()).isEqualTo("two");
        assertThat(other.and(one).requeueAfter()).contains(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @CsvSource({
        "Apply Job a, Invalid, spec.template: Invalid value: field is immutable, IMMUTABLE, true",
        "Apply Job a, Invalid, spec.template: Required value, INVALID, true",
        "Create Pod a, Forbidden, exceeded quota, FORBIDDEN, true",
        "Create Pod a, Http400, denied by a webhook, FORBIDDEN, true",
        "Create Pod a, PolicyViolated, denied by a webhook, FORBIDDEN, true",
        "Apply Service a, AlreadyExists, belongs to another, ALREADY_EXISTS, false",
        "Apply Route a, KindNotServed, install its CRD, KIND_NOT_SERVED, false",
        "Delete Pod a, NoReply, no answer, UNAVAILABLE, false",
        "Status, Http502, bad gateway, UNAVAILABLE, false",
        "Apply Deployment a, FieldConflict, changed back, CONFLICT, false",
        "Perform Call[name=a], NoQuorum, no quorum, ACTION_FAILED, false",
        "Perform Call[name=a], DeadlineExceeded, too long, DEADLINE_EXCEEDED, false",
        "Plan, NullPointerException, null, RECONCILER_FAILED, false",
        "Apply Role a, IllegalArgumentException, no kind, RECONCILER_FAILED, false",
        "Observe, Undecodable, spec.size, UNDECODABLE, false"
    })
    void eachFailureHasItsCause(String step, String reason, String message, Outcome.Cause cause, boolean refused) {
        var failed = new Outcome.Failed(step, reason, message, Instant.EPOCH, 1);
        assertThat(failed.cause()).isEqualTo(cause);
        assertThat(failed.refused()).isEqualTo(refused);
        assertThat(failed.concerns("Job", "a")).isEqualTo(step.equals("Apply Job a"));
        assertThat(failed.concerns(new Call("a"))).isEqualTo(step.startsWith("Perform"));
    }

    /** Another value would roll out the pods of every operator that uses it. */
    @Test
    void theHashOfContentNeverChanges() {
        var map = new V1ConfigMap().putDataItem("b", "2").putDataItem("a", "1");
        assertThat(Resources.contentHash(map)).isEqualTo("f5439c09a6567f5fcebf073d96272762");
        assertThat(Resources.contentHash(
                        new V1Secret().putDataItem("a", new byte[] {'1'}).putStringDataItem("b", "2")))
                .isEqualTo("f5439c09a6567f5fcebf073d96272762");
        assertThat(Resources.contentHash(new V1ConfigMap().putDataItem("a", "1b2")))
                .isNotEqualTo("f5439c09a6567f5fcebf073d96272762");
        assertThatThrownBy(() -> Resources.contentHash(new V1Pod())).hasMessageContaining("V1Pod");
    }
}
