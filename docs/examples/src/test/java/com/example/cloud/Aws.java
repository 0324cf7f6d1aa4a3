package com.example.cloud;

import com.google.gson.JsonObject;
import io.operatorlib.external.ExternalCall;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** One service of AWS, by its JSON protocol. In production, the clients call the SDK instead. */
@FunctionalInterface
interface Aws {
    /** The tag that holds the owner's key. */
    String OWNER = "example.com/owner";

    JsonObject send(String action, Map<String, ?> parameters, Duration timeout)
            throws IOException, InterruptedException;

    default JsonObject send(ExternalCall call, String action, Map<String, ?> parameters)
            throws IOException, InterruptedException {
        return send(action, parameters, call.beginRequest());
    }
}
