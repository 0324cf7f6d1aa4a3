/** Schemas, and the decoding, defaulting, pruning and validation that built-in and custom kinds share. */
@NullMarked
package io.operatorlib.testing.apiserver.internal.schema;

import org.jspecify.annotations.NullMarked;
