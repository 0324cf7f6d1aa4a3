package io.operatorlib.testing.apiserver;

import com.google.gson.JsonObject;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;

/** Serves a subresource that the API server does not implement itself, for example a pod's {@code log}. */
@FunctionalInterface
public interface Subresource {
    /**
     * Serves one authorized request. Called without a lock. The reply's body may be an endless stream.
     *
     * @param object the stored object that has the subresource; must not be modified
     */
    ApiResponse serve(Caller caller, ApiRequest request, JsonObject object);
}
