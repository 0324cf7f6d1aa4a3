package testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks simulations that are too long for {@code mvn verify}. The gate runs them, with the small {@link Samples}. They also run
 * when {@code -Dtest} selects them. On a class, it applies to all tests except each {@link ShortCase}.
 */
@Tag("large-only")
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface LargeOnly {}
