/**
 * Creates and applies the objects of a plan, and skips the writes that would change nothing.
 */
@NullMarked
package io.operatorlib.internal.engine.objects;

import org.jspecify.annotations.NullMarked;
