package io.operatorlib.crd;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A validation rule in the Common Expression Language (CEL), which the API server checks at each write.
 *
 * <pre>{@code
 * record SiteSpec(@Rule(value = "self == oldSelf", message = "the host cannot be changed") String host) {}
 * }</pre>
 *
 * <p>A component with Jackson's {@code @JsonProperty} has two names in the schema. A user must not escape a rule with {@code oldSelf} by
 * switching names, so the schema repeats the rule for such an edit: with {@code self >= oldSelf}, {@code diskSize: 2} can become
 * {@code disk_size: 3}, but not {@code disk_size: 1}. The repeated rules need no new revision. Inside a list or a map they need
 * {@link MaxItems} and {@link MaxLength}, also on the keys of a renamed list. The log warns of each rule that cannot be repeated, such as one
 * with a loop or a pattern, or one on the values of a renamed map.
 */
@Documented
@Repeatable(Rule.All.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.RECORD_COMPONENT, ElementType.TYPE_USE})
public @interface Rule {
    /** The expression. {@code self} is the new value, {@code oldSelf} the stored one. */
    String value();

    /** The message if the expression is false. */
    String message() default "";

    /** An expression that returns the message. */
    String messageExpression() default "";

    /** The field that the error names, as a path below the value, for example {@code .size}. */
    String fieldPath() default "";

    /** The reason of the error, for example {@code FieldValueForbidden}. The default is {@code FieldValueInvalid}. */
    String reason() default "";

    /** Whether a rule with {@code oldSelf} applies to new objects, too. Then {@code oldSelf} is an optional value. */
    boolean optionalOldSelf() default false;

    /** A type or field may have several rules. */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD, ElementType.RECORD_COMPONENT, ElementType.TYPE_USE})
    @interface All {
        Rule[] value();
    }
}
