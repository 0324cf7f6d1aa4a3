/** The trials in which a user edits a spec. */
@NullMarked
package io.operatorlib.testing.internal.trials.edits;

import org.jspecify.annotations.NullMarked;
