/**
 * The simulation's internals, which can change with every version: what one run records, and the checks that hold in every run.
 */
@NullMarked
package io.operatorlib.testing.internal;

import org.jspecify.annotations.NullMarked;
