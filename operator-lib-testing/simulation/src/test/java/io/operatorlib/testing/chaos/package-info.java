/** Tests of chaos tests: operators with bugs must fail them, and their repaired twins must pass. */
@NullMarked
package io.operatorlib.testing.chaos;

import org.jspecify.annotations.NullMarked;
