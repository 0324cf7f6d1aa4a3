/** A trial is one run of a scenario with one disturbance. This package plays its steps, and records its objects. */
@NullMarked
package io.operatorlib.testing.internal.trials;

import org.jspecify.annotations.NullMarked;
