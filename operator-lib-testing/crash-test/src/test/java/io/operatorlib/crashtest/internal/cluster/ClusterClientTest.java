package io.operatorlib.crashtest.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class ClusterClientTest {
    private static ClusterClient answeredWith(Integer... codes) {
        Iterator<Integer> next = List.of(codes).iterator();
        return new ClusterClient(new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return ApiResponse.of(next.next(), "{\"metadata\": {\"resourceVersion\": \"7\"}}");
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                throw new UnsupportedOperationException();
            }
        });
    }

    @Test
    void aThrottledRequestIsSentAgain() {
        assertThat(answeredWith(429, 200).revision()).isEqualTo(7);
    }

    @Test
    void aRefusedRequestIsNotSentAgain() {
        assertThatThrownBy(answeredWith(403, 200)::revision).isInstanceOf(ApiException.class);
    }

    @Test
    void anInterruptEndsTheRetries() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(answeredWith(429, 200)::revision).isInstanceOf(CancellationException.class);
        } finally {
            Thread.interrupted();
        }
    }
}
