/**
 * {@link io.operatorlib.testing.linearizability.Linearizability} tests whether a store that carries out one operation at a time
 * can explain the answers in a {@link io.operatorlib.testing.linearizability.History}.
 */
@NullMarked
package io.operatorlib.testing.linearizability;

import org.jspecify.annotations.NullMarked;
