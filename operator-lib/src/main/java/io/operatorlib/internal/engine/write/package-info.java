/**
 * Carries out a step: writes to the Kubernetes API, skips writes that would change nothing, and remembers each write
 * until the caches show it.
 */
@NullMarked
package io.operatorlib.internal.engine.write;

import org.jspecify.annotations.NullMarked;
