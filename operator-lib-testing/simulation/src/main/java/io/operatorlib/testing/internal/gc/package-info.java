/** The garbage collector of simulated and local clusters. */
@NullMarked
package io.operatorlib.testing.internal.gc;

import org.jspecify.annotations.NullMarked;
