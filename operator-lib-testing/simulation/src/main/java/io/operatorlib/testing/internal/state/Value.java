package io.operatorlib.testing.internal.state;

/**
 * The value of a field.
 *
 * @param compared with placeholders for what chance and time decide; empty if the field is absent
 * @param original as the object has it, so it can be secret; empty if the cluster chose it
 */
public record Value(String compared, String original) {
    static final Value ABSENT = placeholder("");
    static final Value EXISTS = placeholder("<exists>");

    static final String LATEST_REVISION = "<latest revision>";
    static final String OLDER_REVISION = "<older revision>";
    static final String UNKNOWN_UID = "<uid>";

    static Value placeholder(String text) {
        return new Value(text, "");
    }

    @Override
    public String toString() {
        return compared;
    }
}
