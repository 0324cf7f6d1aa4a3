/**
 * Deterministic simulation: an operator, an API server and everything around them run in one process, in virtual time, in an
 * order that a seed decides. {@link io.operatorlib.testing.chaos} builds on it.
 */
@NullMarked
package io.operatorlib.testing;

import org.jspecify.annotations.NullMarked;
