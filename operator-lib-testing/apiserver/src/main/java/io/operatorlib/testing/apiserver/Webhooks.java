package io.operatorlib.testing.apiserver;

import com.google.gson.JsonObject;
import java.io.IOException;

/** Calls webhooks, over HTTPS as a real API server does, or in the same process. */
@FunctionalInterface
public interface Webhooks {
    /** Fails every call. */
    Webhooks NONE = (_, _) -> {
        throw new IOException("this API server has no client for webhooks");
    };

    /**
     * Sends a review, and returns the answer to it.
     *
     * @param clientConfig address and trusted certificates of the webhook, as in a CustomResourceDefinition
     * @throws IOException if there is no answer
     */
    String ask(JsonObject clientConfig, String review) throws IOException;
}
