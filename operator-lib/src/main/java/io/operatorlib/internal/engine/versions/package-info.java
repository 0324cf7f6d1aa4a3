/**
 * Moves objects away from an old API version: checks that a rewrite loses no value, and removes the versions that are no longer
 * served from {@code managedFields} and owner references.
 */
@NullMarked
package io.operatorlib.internal.engine.versions;

import org.jspecify.annotations.NullMarked;
