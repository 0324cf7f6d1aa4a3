/** Runs the steps of a plan in order, and decides when something may happen that cannot be taken back. */
@NullMarked
package io.operatorlib.internal.engine.plan;

import org.jspecify.annotations.NullMarked;
