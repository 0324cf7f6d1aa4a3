/**
 * Chaos tests, which run an operator in a simulation with injected faults. Describe the use of your operator in a {@link
 * io.operatorlib.testing.chaos.ChaosScenario}, and pass it to {@link io.operatorlib.testing.chaos.Checks#tests}, which makes a
 * JUnit test for each check. {@link io.operatorlib.testing.chaos.Fault} adds a fault of your own. To run a single check, use
 * {@link io.operatorlib.testing.chaos.ChaosTest}.
 */
@NullMarked
package io.operatorlib.testing.chaos;

import org.jspecify.annotations.NullMarked;
