/**
 * Reads the plans of operators with {@link io.operatorlib.Defaults#V0_2}. Their authors could not state a cleanup, a rotation or the
 * record of an action, so this package infers them from the form and the order of the steps, and adds its findings to the tree.
 *
 * <p>The package is frozen: released programs rely on each of these guesses. Change it only to correct a wrong result. An operator
 * with later defaults loads none of its classes.
 */
@NullMarked
package io.operatorlib.internal.engine.inference;

import org.jspecify.annotations.NullMarked;
