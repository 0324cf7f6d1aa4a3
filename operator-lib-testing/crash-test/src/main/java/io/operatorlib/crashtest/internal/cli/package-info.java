/** The command line. Options, file format and exit codes are public; the Java classes are not. */
@NullMarked
package io.operatorlib.crashtest.internal.cli;

import org.jspecify.annotations.NullMarked;
