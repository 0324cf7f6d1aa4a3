package io.operatorlib.testing.internal.upgrade;

import java.util.Locale;

/**
 * Something that an upgrade does to the users of an operator.
 *
 * @param object such as {@code Deployment default/web}
 * @param field such as {@code spec.template.spec.containers[web].image}
 * @param detail for people; never the value of a Secret
 */
public record Disruption(Kind kind, String object, String field, String detail) {
    /** What happens to the object. */
    public enum Kind {
        RESTARTED,
        DELETED,
        REPEATED,
        CHANGED,
        REFUSED,
        DISCONNECTED;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A CRD that the new release cannot install over the old one. */
    public static Disruption refusedCrd(String name, String field, String detail) {
        return new Disruption(Kind.REFUSED, "CustomResourceDefinition " + name, field, detail);
    }

    /** The text by which a test expects exactly this. */
    public String key() {
        return kind.word() + " " + object + ": " + field;
    }

    @Override
    public String toString() {
        return key() + " (" + detail + ")";
    }
}
