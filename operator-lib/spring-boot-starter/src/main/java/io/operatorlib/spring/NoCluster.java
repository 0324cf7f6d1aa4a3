package io.operatorlib.spring;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;

/** The API client in a test that names no cluster. It lets the application's beans load, and refuses every request. */
final class NoCluster implements KubeApi {
    static final String ADVICE =
            "this test names no cluster: declare a bean of the type KubeApi, or set operatorlib.kubeconfig";

    @Override
    public ApiResponse send(ApiRequest request) {
        throw new IllegalStateException(ADVICE);
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        throw new IllegalStateException(ADVICE);
    }
}
