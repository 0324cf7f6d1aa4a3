/**
 * The formats of the records that the library stores on objects. Every later release must read them.
 *
 * <p>The formats {@code Remembered}, {@code RememberedValues} and {@code SchemaRevision} are in the package {@code kube}, because the
 * tests of earlier releases call them there.
 */
@NullMarked
package io.operatorlib.internal.formats;

import org.jspecify.annotations.NullMarked;
