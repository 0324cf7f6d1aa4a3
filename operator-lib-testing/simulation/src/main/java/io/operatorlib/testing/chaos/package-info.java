/**
 * Chaos tests: run an operator in a simulation with injected faults, and check that it always reaches the expected state.
 * Start with {@link io.operatorlib.testing.chaos.ChaosTest}.
 */
@NullMarked
package io.operatorlib.testing.chaos;

import org.jspecify.annotations.NullMarked;
