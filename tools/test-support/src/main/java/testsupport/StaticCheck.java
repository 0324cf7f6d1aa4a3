package testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test class that reads all classes or sources of a module to check a rule, which takes seconds. Like the linter, it
 * runs with {@code -Dlint}. It also runs with {@code .ci/run quick}, and when it is selected by name.
 */
@Tag("static-check")
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface StaticCheck {}
