package io.operatorlib.crashtest.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.apiserver.Call;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailedRequestsTest {
    @ParameterizedTest
    @ValueSource(strings = {"/api/v1", "/apis/events.k8s.io/v1"})
    void invalidEventsAreListedUntilOneIsAccepted(String api) {
        Call create = Call.of(ApiRequest.of(ApiRequest.Method.POST, api + "/namespaces/default/events"))
                .orElseThrow();
        var failed = new FailedRequests();

        failed.ended(create, 403);
        assertThat(failed.refused()).isEmpty();
        failed.ended(create, 422);
        assertThat(failed.refused()).singleElement().matches(FailedRequest::concernsEvents);
        failed.ended(create, 201);
        assertThat(failed.refused()).isEmpty();
    }
}
