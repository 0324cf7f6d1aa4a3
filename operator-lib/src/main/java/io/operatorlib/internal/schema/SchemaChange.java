package io.operatorlib.internal.schema;

import io.operatorlib.crd.CrdChange;
import io.operatorlib.crd.CrdChange.Impact;

/**
 * One difference between two CRDs. Code decides by its category and its path; the text is only for people.
 *
 * @param part a version, or another part of the CRD, such as {@code names.plural}
 * @param path such as {@code .spec.size}; empty for the whole part
 */
public record SchemaChange(Category category, Impact impact, String part, String path, String what) {
    /** The differences that some rule treats in a way of its own. */
    public enum Category {
        /** The API server no longer stores a field. */
        FIELD_REMOVED,
        TYPE_CHANGED,
        REQUIRED,
        /** Other values are valid, by a bound, a pattern, a rule or the like. No stored value changes. */
        VALIDATION,
        /** A new hub lacks a field of a stored version, and nothing converts it. */
        LOST_IN_HUB,
        /** A new hub has another schema for a field of a stored version, and nothing converts it. */
        DIFFERENT_IN_HUB,
        OTHER
    }

    public boolean isBreaking() {
        return impact == Impact.BREAKING;
    }

    /** Tells whether {@code Crd.acceptNarrowing} excuses this change. */
    public boolean isNarrowing() {
        return isBreaking() && (category == Category.VALIDATION || category == Category.REQUIRED);
    }

    /** Tells whether a conversion webhook would prevent this change. */
    public boolean needsConversion() {
        return category == Category.LOST_IN_HUB || category == Category.DIFFERENT_IN_HUB;
    }

    /** Tells whether {@code Crd.dropping} excuses this change. A value of another type is not pruned, so it cannot be dropped. */
    public boolean isDroppable() {
        return category == Category.FIELD_REMOVED || category == Category.LOST_IN_HUB;
    }

    /** The same change, which is only risky if it was breaking and has an excuse. */
    public SchemaChange excuseIf(boolean excused) {
        return excused && isBreaking() ? new SchemaChange(category, Impact.RISKY, part, path, what) : this;
    }

    /** A risky change at the same place, to which no further rule applies. */
    public SchemaChange excuseAs(String text) {
        return new SchemaChange(Category.OTHER, Impact.RISKY, part, path, text);
    }

    public String where() {
        return path.isEmpty() ? part : part + " " + path;
    }

    public CrdChange toPublic() {
        return new CrdChange(impact, where(), what);
    }

    @Override
    public String toString() {
        return toPublic().toString();
    }
}
