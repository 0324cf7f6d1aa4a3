package io.operatorlib.enginetests.plans;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.Checks;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/**
 * The library does not fail its own checks: an operator that only uses a {@link Statement} needs no declaration. {@code
 * -Doperatorlib.statements} selects some by a regular expression.
 */
@LargeOnly
class StatementsPassChecksTest {
    @ParameterizedTest
    @EnumSource(names = {"RUN_ONCE", "RUN_ONCE_ON", "REMEMBER_AND_FORGET", "GENERATE_ROTATED"})
    void aCrashLeavesNoRecordBehind(Statement statement) {
        assertThat(Chaos.of(1)
                        .every(1)
                        .crashPoints(statement.scenario())
                        .orThrow()
                        .injected())
                .isPositive();
    }

    @Slow
    @TestFactory
    Stream<DynamicContainer> eachStatementPassesAllChecks() {
        return Stream.of(Statement.values())
                .filter(statement -> statement.name().matches(System.getProperty("operatorlib.statements", ".*")))
                .map(statement -> DynamicContainer.dynamicContainer(
                        statement.name(), Stream.of(statement).flatMap(one -> Checks.V0_6.tests(one.scenario()))));
    }
}
