/** What programs of earlier releases need: the only internal uses of deprecated types, and former meanings of calls. */
@NullMarked
package io.operatorlib.internal.compat;

import org.jspecify.annotations.NullMarked;
