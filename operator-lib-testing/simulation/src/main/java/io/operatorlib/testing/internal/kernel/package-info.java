/** The deterministic scheduler, which runs one thread of a simulation at a time, in virtual time. */
@NullMarked
package io.operatorlib.testing.internal.kernel;

import org.jspecify.annotations.NullMarked;
