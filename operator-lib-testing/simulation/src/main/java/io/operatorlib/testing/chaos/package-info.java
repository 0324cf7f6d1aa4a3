/**
 * A {@link io.operatorlib.testing.chaos.ChaosTest} describes an operator in a
 * {@link io.operatorlib.testing.chaos.ChaosScenario}, and lets {@link io.operatorlib.testing.chaos.Chaos} run it with injected
 * faults. {@link io.operatorlib.testing.chaos.Fault} adds your own.
 */
@NullMarked
package io.operatorlib.testing.chaos;

import org.jspecify.annotations.NullMarked;
