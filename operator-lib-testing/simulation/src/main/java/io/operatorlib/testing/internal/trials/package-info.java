/**
 * A trial is one run of a scenario with one disturbance. This package plays its steps, and records its objects. The packages below it
 * have the trials, by their subject.
 *
 * <p>To add a check, write a class there that derives trials from the {@code Survey}, and name it in {@code CheckName} and {@code
 * CheckSuite}. If it judges a single run, it is a rule, and gives each {@code Violation} to a {@code Judge}.
 */
@NullMarked
package io.operatorlib.testing.internal.trials;

import org.jspecify.annotations.NullMarked;
