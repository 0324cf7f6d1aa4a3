/**
 * Conversion of a resource between the versions of its kind. One version is the hub. Every other one is a spoke, with
 * two plain functions to the hub and back. Fields that a version cannot express are preserved in an annotation, and
 * restored by the conversion back.
 */
@NullMarked
package io.operatorlib.conversion;

import org.jspecify.annotations.NullMarked;
