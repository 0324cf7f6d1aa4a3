/** Removes the API versions that are no longer served from {@code managedFields} and owner references. */
@NullMarked
package io.operatorlib.internal.engine.versions;

import org.jspecify.annotations.NullMarked;
