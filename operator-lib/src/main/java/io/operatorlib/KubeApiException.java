package io.operatorlib;

/** Thrown by an {@link ActionClient} or a {@link ClusterClient} if the API server refuses a request. */
public final class KubeApiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int code;
    private final String reason;

    /** An exception with the fields of the API server's Status. */
    public KubeApiException(int code, String reason, String message) {
        super(message);
        this.code = code;
        this.reason = reason;
    }

    /** The HTTP status code. */
    public int code() {
        return code;
    }

    /** The reason, for example {@code AlreadyExists}, {@code Conflict} or {@code Forbidden}. */
    public String reason() {
        return reason;
    }
}
