/** Runs the sample applications of {@code docs/samples}, which are built from the installed artifacts. */
@NullMarked
package io.operatorlib.docs.samples;

import org.jspecify.annotations.NullMarked;
