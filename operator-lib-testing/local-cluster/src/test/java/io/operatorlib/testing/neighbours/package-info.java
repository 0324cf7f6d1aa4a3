/** Example operators beside their neighbours. */
@NullMarked
package io.operatorlib.testing.neighbours;

import org.jspecify.annotations.NullMarked;
