/** Chooses the faults, runs them in parallel, and confirms what they find. */
@NullMarked
package io.operatorlib.crashtest.internal.search;

import org.jspecify.annotations.NullMarked;
