package io.operatorlib.testing.internal.state;

import java.util.regex.Pattern;

/** A field of an object. The empty path stands for the object's existence. */
public record Field(ObjectId object, String path) {
    private static final Pattern POD_TEMPLATE = Pattern.compile("^spec\\..*[tT]emplate\\.(metadata|spec)\\.");
    private static final Pattern MESSAGE = Pattern.compile("(?i)(message|error|description|details)$");
    private static final Pattern HEARTBEAT =
            Pattern.compile("(?i)transition|heartbeat|probe|seen|sync|reconcil|check(?!sum)|observed|since");

    /** Whether a change of this field replaces pods. */
    boolean inPodTemplate() {
        return POD_TEMPLATE.matcher(path).find();
    }

    public boolean inStatus() {
        return path.startsWith("status");
    }

    boolean inCondition() {
        return path.contains("onditions[");
    }

    public boolean isMessage() {
        return inStatus() && MESSAGE.matcher(path).find();
    }

    /** Whether a time in this field tells when something was noticed, not when something was done. */
    boolean isHeartbeat() {
        return inCondition() || (!inPodTemplate() && HEARTBEAT.matcher(name()).find());
    }

    boolean isSecret() {
        return object.kind().equals("Secret") && (path.startsWith("data.") || path.contains("last-applied"));
    }

    /** The last part of the path. */
    String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    @Override
    public String toString() {
        return path.isEmpty() ? object.toString() : object + ": " + path;
    }
}
