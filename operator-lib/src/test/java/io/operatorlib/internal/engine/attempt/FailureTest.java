package io.operatorlib.internal.engine.attempt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.operatorlib.ActionRejectedException;
import io.operatorlib.Outcome;
import io.operatorlib.Outcome.Cause;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The cause that a reconciler sees for each kind of failure. */
class FailureTest {
    private static final StepName APPLY = new StepName(StepName.Type.APPLY, "Job", "a");
    private static final StepName ACTION = StepName.ofAction("a call");

    private static ApiException refuse(int code, String reason, String message) {
        String status = "{\"kind\":\"Status\",\"reason\":\"%s\",\"message\":\"%s\"}".formatted(reason, message);
        return ApiException.of(ApiRequest.of(ApiRequest.Method.PATCH, "/jobs/a"), code, Map.of(), status);
    }

    private static Outcome.Failed show(Failure failure) {
        return failure.toOutcome(Instant.EPOCH, 1);
    }

    @ParameterizedTest
    @CsvSource({
        "422, Invalid, spec.template: Invalid value: field is immutable, IMMUTABLE, true",
        "422, Invalid, spec.template: Required value, INVALID, true",
        "403, Forbidden, exceeded quota, FORBIDDEN, true",
        "400, '', denied by a webhook, FORBIDDEN, true",
        "400, PolicyViolated, denied by a webhook, FORBIDDEN, true",
        "409, AlreadyExists, belongs to another, ALREADY_EXISTS, false",
        "502, '', bad gateway, UNAVAILABLE, false"
    })
    void eachRefusalOfTheApiServerHasItsCause(int code, String reason, String message, Cause cause, boolean refused) {
        Outcome.Failed failed = show(Failure.of(APPLY, refuse(code, reason, message)));

        assertThat(failed.cause()).isEqualTo(cause);
        assertThat(failed.refused()).isEqualTo(refused);
    }

    static Stream<Arguments> exceptions() {
        return Stream.of(
                arguments(
                        APPLY,
                        new KindNotServedException(KindRef.assumed("example.com/v1", "Route")),
                        Cause.KIND_NOT_SERVED),
                arguments(APPLY, new KubeApi.NoReplyException("no answer"), Cause.UNAVAILABLE),
                arguments(
                        APPLY, new StepRefusedException(StepRefusedException.REVERTED, "changed back"), Cause.CONFLICT),
                arguments(APPLY, new IllegalArgumentException("no kind"), Cause.RECONCILER_FAILED),
                arguments(ACTION, new ActionRejectedException("NoQuorum", "no quorum"), Cause.ACTION_FAILED),
                arguments(ACTION, refuse(502, "", "bad gateway"), Cause.ACTION_FAILED),
                arguments(StepName.PLAN, new NullPointerException(), Cause.RECONCILER_FAILED));
    }

    @ParameterizedTest
    @MethodSource("exceptions")
    void eachExceptionHasItsCauseAndIsNoRefusal(StepName step, Exception thrown, Cause cause) {
        Outcome.Failed failed = show(Failure.of(step, thrown));

        assertThat(failed.cause()).isEqualTo(cause);
        assertThat(failed.refused()).isFalse();
    }

    @Test
    void anActionThatTakesTooLongHasExceededItsDeadline() {
        assertThat(show(Failure.deadline(ACTION, Duration.ofSeconds(30))).cause())
                .isEqualTo(Cause.DEADLINE_EXCEEDED);
    }

    @Test
    void aResourceThatCannotBeReadIsUndecodable() {
        assertThat(show(Failure.ofUndecodable(StepName.of("Observe"), "Undecodable", "spec.size"))
                        .cause())
                .isEqualTo(Cause.UNDECODABLE);
    }
}
