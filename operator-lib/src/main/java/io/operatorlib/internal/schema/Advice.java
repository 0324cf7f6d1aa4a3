package io.operatorlib.internal.schema;

import io.operatorlib.internal.formats.SchemaRevision;
import java.util.List;
import java.util.Optional;

/** What to do about the breaking changes from one CRD to another. The build and the start print the same calls. */
public record Advice(CrdManifest before, CrdManifest after, List<SchemaChange> breaking) {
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
            return "add a conversion between the versions"
                    + (droppable && !listDroppable().isEmpty()
                            ? dropping + ": .dropping(\"" + String.join("\", \"", listDroppable()) + "\")"
                            : "");
        }
        return withCalls(
                droppable
                        ? "keep what that revision allows, convert to a new version" + dropping
                        : "keep what that revision allows, or convert to a new version");
    }

    /** A general advice, and then a line for each call that accepts changes. */
    public String withCalls(String general) {
        var text = new StringBuilder(general);
        if (narrows()) {
            long number = AcceptedNarrowing.propose(before, after);
            text.append(".\nTo accept the narrower validation instead, add "
                    + (needsRevision(number) ? ".revision(" + number + ")" : "") + ".acceptNarrowing(" + number + ")"
                    + warnOfRootRule());
            if (after.json().toString().contains("\"x-kubernetes-validations\"")) {
                text.append(
                        ".\nBefore Kubernetes 1.33, a stored resource that breaks a new rule keeps its old status until it is corrected");
            }
        }
        if (breaking.stream()
                .anyMatch(change -> change.category() == SchemaChange.Category.REQUIRED
                        && change.path().startsWith(".spec."))) {
            text.append(
                    ".\nA stored resource that lacks a field which your type requires is not reconciled: prefer @Nullable or @Default");
        }
        if (!listDroppable().isEmpty()) {
            text.append(".\nTo give up the values of the removed fields, add .dropping(\""
                    + String.join("\", \"", listDroppable()) + "\")");
        }
        return text.toString();
    }

    /** How the author of a file accepts its narrower validation; empty if there is none. */
    public Optional<String> forFile() {
        long number = AcceptedNarrowing.propose(before, after);
        return Optional.of("to accept the narrower validation of " + after.name() + ", "
                        + (needsRevision(number) ? "raise its revision to " + number + ", and " : "")
                        + "give it the annotation " + AcceptedNarrowing.ANNOTATION + ": \"" + number
                        + "\", as Crd.acceptNarrowing(" + number + ") does" + warnOfRootRule())
                .filter(_ -> narrows());
    }

    private boolean narrows() {
        return breaking.stream().anyMatch(SchemaChange::isNarrowing);
    }

    private boolean needsRevision(long number) {
        return after.revision() != SchemaRevision.NONE && after.revision() != number;
    }

    private List<String> listDroppable() {
        return breaking.stream()
                .filter(Advice::canDrop)
                .map(SchemaChange::path)
                .distinct()
                .toList();
    }

    private static boolean canDrop(SchemaChange change) {
        return change.isDroppable() && DroppedFields.isPath(change.path());
    }

    /** Kubernetes excuses an invalid value only while the place of its rule is unchanged, and every write changes the whole object. */
    private String warnOfRootRule() {
        return breaking.stream()
                        .anyMatch(
                                change -> change.isNarrowing() && change.path().isEmpty())
                ? " (if a stored object may break a rule on the whole object, move that rule to the spec, or Kubernetes refuses its status and its finalizers)"
                : "";
    }
}
