/**
 * The simulation's internals, which can change with every version: the deterministic scheduler, and the runs that
 * inject one fault each.
 */
@NullMarked
package io.operatorlib.testing.internal;

import org.jspecify.annotations.NullMarked;
