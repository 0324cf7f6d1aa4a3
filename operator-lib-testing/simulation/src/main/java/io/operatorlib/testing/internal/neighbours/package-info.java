/** The neighbours of an operator in a simulated cluster, and the checks that it gets along with them. */
@NullMarked
package io.operatorlib.testing.internal.neighbours;

import org.jspecify.annotations.NullMarked;
