package io.operatorlib.testing.internal.trials;

/**
 * What a rule has found.
 *
 * @param subject the object, field or call that a scenario can exempt from the rule
 * @param harm what happens, and what a user of the operator would suffer
 * @param repair what authors usually have to change
 */
public record Violation(String subject, String harm, String repair) {
    public Violation(ObjectKey subject, String harm, String repair) {
        this(formatSubject(subject), harm, repair);
    }

    public static String formatSubject(ObjectKey id) {
        return id.resource().replaceFirst("[.].*", "") + "/" + id.name();
    }
}
