/** Runs a scripted scenario once for each crash point, or for each watch event that its operator can miss. */
@NullMarked
package io.operatorlib.testing.internal.injection;

import org.jspecify.annotations.NullMarked;
