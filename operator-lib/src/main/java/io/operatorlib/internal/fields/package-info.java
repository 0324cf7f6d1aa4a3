/**
 * Field ownership: what {@code metadata.managedFields} says about a write. Pure functions that tell whether an apply would
 * change anything, which fields it has to take over first, and which parts of a status belong to others.
 */
@NullMarked
package io.operatorlib.internal.fields;

import org.jspecify.annotations.NullMarked;
