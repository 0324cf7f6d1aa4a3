package io.operatorlib.internal.schema;

import java.util.List;

/** What to do about the breaking changes of a CRD. The build and the start say the same. */
public record Advice(List<SchemaChange> breaking) {
    public Advice {
        breaking = breaking.stream().filter(SchemaChange::isBreaking).toList();
    }

    public boolean needsConversion() {
        return breaking.stream().anyMatch(SchemaChange::needsConversion);
    }

    public String forAuthor() {
        boolean droppable = breaking.stream().allMatch(SchemaChange::isDroppable);
        String dropping = ", or name the fields that may be lost in Crd.dropping";
        if (needsConversion()) {
            return "add a conversion between the versions" + (droppable ? dropping : "");
        }
        return droppable
                ? "keep what that revision allows, convert to a new version" + dropping
                : "keep what that revision allows, or convert to a new version";
    }
}
