package compatibility.program;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.util.concurrent.atomic.AtomicInteger;

/** A user's own decorator of the API client. */
record CountingKubeApi(KubeApi api, AtomicInteger writes) implements KubeApi {
    @Override
    public ApiResponse send(ApiRequest request) {
        if (request.method().mutating()) {
            writes.incrementAndGet();
        }
        return api.send(request);
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        return api.watch(request);
    }
}
