package io.operatorlib.internal.engine.monitor;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the requests to the API server, with the metric name and the labels of client-go. */
public final class MeteredKubeApi implements KubeApi {
    /**
     * The value of the label {@code host}. Dashboards only need the label to exist, and the address is not known here.
     */
    private static final String HOST = "kubernetes";

    /** The code that client-go reports if no reply came. */
    private static final String NO_REPLY = "<error>";

    private final KubeApi api;
    private final MeterRegistry meters;
    private final Map<String, Counter> counters = new ConcurrentHashMap<>(); // a look-up in the registry sorts its tags

    public MeteredKubeApi(KubeApi api, MeterRegistry meters) {
        this.api = api;
        this.meters = meters;
    }

    @Override
    public ApiResponse send(ApiRequest request) {
        String code = NO_REPLY;
        try {
            ApiResponse response = api.send(request);
            code = String.valueOf(response.status());
            return response;
        } finally {
            count(request, code);
        }
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        String code = NO_REPLY;
        try {
            ApiWatch watch = api.watch(request);
            code = String.valueOf(watch.status());
            return watch;
        } finally {
            count(request, code);
        }
    }

    private void count(ApiRequest request, String code) {
        counters.computeIfAbsent(request.method() + code, _ -> counter(request, code))
                .increment();
    }

    private Counter counter(ApiRequest request, String code) {
        return meters.counter(
                "rest.client.requests", "code", code, "method", request.method().name(), "host", HOST);
    }
}
