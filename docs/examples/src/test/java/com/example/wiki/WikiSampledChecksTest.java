package com.example.wiki;

import static com.example.wiki.WikiOperator.WIKI;

import com.example.wiki.WikiOperator.WikiSpec;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.Checks;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/**
 * A sample of the runs of {@link WikiChaosTest}, with one more edit. Users copy that class, so it has neither a sample nor an annotation of this
 * repository. The module's pom runs it only in the nightly build, and by name.
 */
@Slow
class WikiSampledChecksTest {

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        return Checks.tests(
                // the claim stays smaller than its template, so the library keeps inspecting it
                WikiChaosTest.scenario()
                        .edit("more storage", WIKI, "team", spec -> new WikiSpec(spec.image(), "2Gi", spec.metrics())),
                Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }
}
