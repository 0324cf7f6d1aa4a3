/**
 * Runs the tree of a plan. The rules for the order of steps are in {@code TreeWalk}, and those for the end of one step in {@code StepRule}.
 */
@NullMarked
package io.operatorlib.internal.engine.plan;

import org.jspecify.annotations.NullMarked;
