/**
 * Translates a plan into a tree, and runs the tree. The rules for the order of steps are in {@code TreeWalk}, and those for the end of
 * one step in {@code StatedStep}.
 */
@NullMarked
package io.operatorlib.internal.engine.plan;

import org.jspecify.annotations.NullMarked;
