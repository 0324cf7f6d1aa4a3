/** Shares the real processors between the runs of all checks, within a budget of time if there is one. */
@NullMarked
package io.operatorlib.testing.internal.cores;

import org.jspecify.annotations.NullMarked;
