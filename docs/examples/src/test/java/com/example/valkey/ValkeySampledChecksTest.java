package com.example.valkey;

import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.Checks;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/** A sample of the runs of {@link ValkeyChaosTest}. Users copy that class, so the module's pom runs it only in the nightly build, and by name. */
@Slow
class ValkeySampledChecksTest {

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        return Checks.tests(
                ValkeyChaosTest.scenario(),
                Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }
}
