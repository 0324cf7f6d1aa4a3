/** The engine's edge: the only internal code that uses deprecated types. */
@NullMarked
package io.operatorlib.internal.compat;

import org.jspecify.annotations.NullMarked;
