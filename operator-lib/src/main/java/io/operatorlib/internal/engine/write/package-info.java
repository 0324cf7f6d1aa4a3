/**
 * Sends the writes of a controller under its field manager, paces those that repeat, and tracks each write until the caches show it.
 */
@NullMarked
package io.operatorlib.internal.engine.write;

import org.jspecify.annotations.NullMarked;
