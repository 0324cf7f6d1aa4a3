/**
 * A checker for linearizability: tests whether the answers that clients of a store got can be explained by a store that
 * carries out one operation at a time.
 */
@NullMarked
package io.operatorlib.testing.linearizability;

import org.jspecify.annotations.NullMarked;
