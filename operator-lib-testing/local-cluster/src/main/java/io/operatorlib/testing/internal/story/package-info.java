/** Helpers for demos of an operator at a terminal. */
@NullMarked
package io.operatorlib.testing.internal.story;

import org.jspecify.annotations.NullMarked;
