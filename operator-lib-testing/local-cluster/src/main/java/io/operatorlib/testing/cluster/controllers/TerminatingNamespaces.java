package io.operatorlib.testing.cluster.controllers;

import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;

/**
 * Keeps the built-in controllers silent about a namespace that is being deleted, as those of Kubernetes are. Such a namespace
 * refuses new objects. The engine gets this refusal as a stale observation, after which it observes again without a warning.
 */
record TerminatingNamespaces(KubeApi server) implements KubeApi {
    @Override
    public ApiResponse send(ApiRequest request) {
        ApiResponse response = server.send(request);
        if (response.status() != 403) {
            return response;
        }
        String body = response.text();
        if (!ApiException.of(request, 403, response.headers(), body).causedBy("NamespaceTerminating")) {
            return ApiResponse.of(403, body);
        }
        if (request.path().endsWith("/events")) {
            return ApiResponse.of(201, request.body()); // dropped, as client-go does
        }
        throw new StaleObservationException("the namespace is being deleted");
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        return server.watch(request);
    }
}
