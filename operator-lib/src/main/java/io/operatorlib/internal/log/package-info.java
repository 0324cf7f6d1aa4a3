/** The loggers of the library, which also work without an SLF4J backend. */
@NullMarked
package io.operatorlib.internal.log;

import org.jspecify.annotations.NullMarked;
