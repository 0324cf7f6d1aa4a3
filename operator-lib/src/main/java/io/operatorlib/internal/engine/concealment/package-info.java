/** Keeps the values of Secrets out of conditions, Events, traces and the log. */
@NullMarked
package io.operatorlib.internal.engine.concealment;

import org.jspecify.annotations.NullMarked;
