package io.operatorlib.conversion;

import org.jspecify.annotations.Nullable;

/** Thrown when an object cannot be converted. The message names the object and the field. Nothing was converted. */
public final class ConversionException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String field;

    /**
     * An exception for a conversion function that gets a value which it cannot express.
     *
     * @param field the path from the object's root, for example {@code spec.pages[2].text}
     */
    public ConversionException(String field, String problem) {
        this(field, field.isEmpty() ? problem : field + ": " + problem, null);
    }

    ConversionException(String field, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.field = field;
    }

    /** The path of the field from the object's root; empty if the problem concerns the whole object. */
    public String field() {
        return field;
    }
}
