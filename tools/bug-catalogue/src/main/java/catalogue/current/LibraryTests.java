package catalogue.current;

import catalogue.Variant;
import catalogue.library.Subject;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.Checks;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The tests of today's archetype. Only its chaos test differs from the basic form. */
class LibraryTests extends catalogue.basic.LibraryTests {
    /** Without its annotation, the basic chaos test does not run. */
    @Override
    protected void theChildFollowsTheSpecInTheEnd(Chaos chaos, Variant variant) {}

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks(Variant variant) {
        return Checks.tests(withEdits(variant, Subject.of(variant)));
    }
}
