/** The neighbours and the users of an operator in a simulated cluster, and the checks that it copes with them. */
@NullMarked
package io.operatorlib.testing.internal.neighbours;

import org.jspecify.annotations.NullMarked;
