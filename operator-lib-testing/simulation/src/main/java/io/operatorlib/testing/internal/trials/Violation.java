package io.operatorlib.testing.internal.trials;

/**
 * What a rule has found.
 *
 * @param subject the object, field or call that a scenario can exempt from the rule
 * @param problem what happens, and what a user of the operator would suffer
 * @param advice what authors usually have to change
 */
public record Violation(String subject, String problem, String advice) {
    public Violation(ObjectKey subject, String problem, String advice) {
        this(formatSubject(subject), problem, advice);
    }

    public static String formatSubject(ObjectKey id) {
        return id.resource().replaceFirst("[.].*", "") + "/" + id.name();
    }
}
