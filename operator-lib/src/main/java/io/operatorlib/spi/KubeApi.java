package io.operatorlib.spi;

/**
 * The client of the Kubernetes API: requests and replies as values.
 *
 * <p>Implementations are safe for use by many threads. No caller holds a lock while it calls one of these methods:
 * in a simulation every call is a point at which other actors take their turn.
 *
 * <p>The {@code contentType} of a GET, if it has one, belongs in the header {@code Accept}: it asks for metadata only. An
 * implementation may ignore it, and answer with whole objects.
 *
 * <p>A command in a pod is one request to the pod's {@code exec}: a POST from an action, or a GET from a poll. Its body has a private format, and
 * may contain secrets. A wrapper passes it on like any other request. Only the clients of {@code KubeApis} and of the test kit can run it.
 */
public interface KubeApi {
    /**
     * Sends one request and waits for its reply, whatever its status code is.
     *
     * @throws NoReplyException if no reply came: the request may or may not have taken effect
     */
    ApiResponse send(ApiRequest request);

    /**
     * Opens a watch. The request's query has {@code watch=true} and the resource version to start at.
     *
     * @return the stream; a refusal is the stream's {@link ApiWatch#status()}, not an exception
     * @throws NoReplyException if no reply came
     */
    ApiWatch watch(ApiRequest request);

    /** Thrown when a request got no reply: its effect is unknown until it is observed. */
    final class NoReplyException extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** An exception whose message names the expected reply. */
        public NoReplyException(String message) {
            super(message);
        }

        /** An exception with its cause. */
        public NoReplyException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
