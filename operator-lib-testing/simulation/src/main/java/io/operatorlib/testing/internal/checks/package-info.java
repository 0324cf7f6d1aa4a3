/** The trials that only {@code Checks} has, and the checks of Secrets, ConfigMaps and pods in every run. */
@NullMarked
package io.operatorlib.testing.internal.checks;

import org.jspecify.annotations.NullMarked;
