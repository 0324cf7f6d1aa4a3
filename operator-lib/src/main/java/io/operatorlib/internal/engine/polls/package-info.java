/** Polls the state of external systems, and decides when to poll it again. */
@NullMarked
package io.operatorlib.internal.engine.polls;

import org.jspecify.annotations.NullMarked;
