/**
 * Carries out one step of a plan: an apply, a patch, a deletion or an external action.
 */
@NullMarked
package io.operatorlib.internal.engine.steps;

import org.jspecify.annotations.NullMarked;
