/**
 * A {@link io.operatorlib.conversion.Conversion} converts a resource between the versions of its kind, and a
 * {@link io.operatorlib.conversion.ConversionServer} serves it. One version is the hub. Every other one is a spoke, with two
 * functions to the hub and back. An annotation preserves what a version cannot express.
 */
@NullMarked
package io.operatorlib.conversion;

import org.jspecify.annotations.NullMarked;
