/**
 * Merges what a plan reports into the status of its resource, and writes the status.
 */
@NullMarked
package io.operatorlib.internal.engine.status;

import org.jspecify.annotations.NullMarked;
