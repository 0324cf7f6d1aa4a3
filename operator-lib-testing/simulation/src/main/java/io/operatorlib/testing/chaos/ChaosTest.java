package io.operatorlib.testing.chaos;

import io.operatorlib.testing.internal.UnreadReportsExtension;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A JUnit test with a parameter of type {@link Chaos}, which runs a {@link ChaosScenario} with random faults. {@code
 * -Doperatorlib.chaos.seeds=500} overrides the number of seeds. The test fails if it gets a report with failures, and calls
 * neither {@code orThrow()} nor {@code failures()} on it.
 *
 * <p>Use this form to run single checks. Most tests run all of them with {@link Checks#tests(ChaosScenario)}.
 *
 * <pre>{@code
 * @ChaosTest
 * void thePageAlwaysShowsTheText(Chaos chaos) {
 *     var scenario = ChaosScenario.ofOperator("greeting", GreetingOperator::operator)
 *             .given(GREETING, "hello", new GreetingSpec("hello"))
 *             .edit("another text", GREETING, "hello", spec -> new GreetingSpec("good morning"))
 *             .eventually("the page shows the text", GreetingChaosTest::showsTheText);
 *     chaos.crashPoints(scenario).orThrow();
 *     chaos.missedEvents(scenario).orThrow();
 *     chaos.play(scenario);
 * }
 * }</pre>
 */
@Documented
@Test
@ExtendWith({ChaosExtension.class, UnreadReportsExtension.class})
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ChaosTest {
    /** The number of runs, each with a seed of its own. */
    int seeds() default 20;

    /** The number of faults in each run. */
    int faults() default 8;

    /** The number of user edits in each run. */
    int edits() default 3;

    /** The simulated time over which faults and edits are spread, in minutes. */
    int minutes() default 30;
}
