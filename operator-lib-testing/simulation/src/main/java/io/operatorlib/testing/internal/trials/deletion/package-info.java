/** The trials in which the resources are deleted. */
@NullMarked
package io.operatorlib.testing.internal.trials.deletion;

import org.jspecify.annotations.NullMarked;
