/** The results as text, HTML and JUnit XML. */
@NullMarked
package io.operatorlib.crashtest.internal.report;

import org.jspecify.annotations.NullMarked;
