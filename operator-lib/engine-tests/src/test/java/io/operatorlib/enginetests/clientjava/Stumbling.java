package io.operatorlib.enginetests.clientjava;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;

/** An API that throws, once, the exception that the test has prepared. */
record Stumbling(KubeApi delegate, Rival rival) implements KubeApi {
    @Override
    public ApiResponse send(ApiRequest request) {
        RuntimeException next = rival.next;
        if (next != null && request.method().mutating()) {
            rival.next = null;
            throw next;
        }
        return delegate.send(request);
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        return delegate.watch(request);
    }
}
