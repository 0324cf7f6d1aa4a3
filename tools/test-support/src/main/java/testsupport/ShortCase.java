package testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks the test of a {@link LargeOnly} or {@link Slow} class that covers the class's subject in {@code mvn verify}. No other tier
 * runs it again, so it must take no size from {@link Samples}.
 */
@Tag("short-case")
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ShortCase {}
