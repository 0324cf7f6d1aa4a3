/**
 * Schemas of kinds: decoding, defaults, pruning, validation and merge behaviour. Pure functions on JSON trees, without
 * I/O.
 */
@NullMarked
package io.operatorlib.testing.apiserver.schema;

import org.jspecify.annotations.NullMarked;
