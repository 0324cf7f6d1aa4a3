/** The trials of the objects that a resource owns or refers to, and of others who write such objects. */
@NullMarked
package io.operatorlib.testing.internal.trials.children;

import org.jspecify.annotations.NullMarked;
