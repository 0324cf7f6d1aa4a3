package io.operatorlib.testing.internal.api;

import com.google.gson.JsonPrimitive;
import io.operatorlib.spi.ApiResponse;

/** Error responses in the form of the Kubernetes API. */
public final class ErrorStatus {
    private ErrorStatus() {}

    /** A response with a {@code Status} object. */
    public static ApiResponse response(int code, String reason, String message) {
        return ApiResponse.of(
                code,
                "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Failure\",\"message\":"
                        + new JsonPrimitive(message) + ",\"reason\":\"" + reason + "\",\"code\":" + code + "}");
    }
}
