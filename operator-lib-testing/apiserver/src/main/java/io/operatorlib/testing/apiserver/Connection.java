package io.operatorlib.testing.apiserver;

import com.google.gson.JsonObject;
import io.operatorlib.spi.ApiResponse;

/** The API server's decision about a connection to a pod. */
public sealed interface Connection {
    /**
     * The connection is allowed.
     *
     * @param pod the stored object; must not be modified
     */
    record Allowed(JsonObject pod, PodConnections pods) implements Connection {}

    /** The connection is refused. */
    record Refused(ApiResponse reply) implements Connection {}
}
