/** Runs the sample applications of {@code consumer}, which are built from the installed artifacts. */
@NullMarked
package io.operatorlib.docs.samples;

import org.jspecify.annotations.NullMarked;
