/** Tests of the operator as a whole: start, stop, leader election, permissions and diagnostics. */
@NullMarked
package io.operatorlib.enginetests.engine.operator;

import org.jspecify.annotations.NullMarked;
