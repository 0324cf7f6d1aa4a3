/** Starts and stops the real processes of the test kit. */
@NullMarked
package io.operatorlib.testing.internal.process;

import org.jspecify.annotations.NullMarked;
