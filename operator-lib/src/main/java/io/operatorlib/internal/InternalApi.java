package io.operatorlib.internal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public type outside the {@code internal} packages that is not meant for users: it is public only because other
 * packages of this project use it. Any release may change it. The tag
 * {@code @hidden} in its comment keeps it out of the Javadoc.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface InternalApi {}
