package io.operatorlib.internal.json;

/** Thrown if a JSON value does not fit its type. The message begins with the path of the field. */
public final class CodecException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String path;
    private final String problem;

    public CodecException(String path, String problem) {
        this(path, problem, null);
    }

    public CodecException(String path, String problem, @org.jspecify.annotations.Nullable Throwable cause) {
        super(path.isEmpty() ? problem : path + ": " + problem, cause);
        this.path = path;
        this.problem = problem;
    }

    /** The refusal of a null in a typed map: see {@link ExactWriting}. */
    public static CodecException ofNullInMap(String path) {
        return new CodecException(
                path,
                "a null in a map cannot be written, because the API server would drop it: give the entry a value, or leave it out");
    }

    /** The path of the field from the root of the object, for example {@code spec.members[2].name}. */
    public String path() {
        return path;
    }

    /** This exception with a longer path: the given path replaces Gson's {@code $}. */
    public CodecException below(String root) {
        String inner = path.startsWith("$") ? path.substring(1) : path;
        String whole = root.isEmpty() && inner.startsWith(".") ? inner.substring(1) : root + inner;
        return new CodecException(whole, problem, getCause() == null ? this : getCause());
    }
}
