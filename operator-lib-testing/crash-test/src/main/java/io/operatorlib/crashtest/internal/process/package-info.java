/** The operator's processes. */
@NullMarked
package io.operatorlib.crashtest.internal.process;

import org.jspecify.annotations.NullMarked;
