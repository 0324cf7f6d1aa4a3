/**
 * The implementation of operator-lib. Nothing in {@code internal} is public API: it may change in every version.
 *
 * <p>The testing artifacts ({@code operator-lib-testing} and the modules that it consists of) use many of these
 * packages. Therefore all artifacts of operator-lib must have the same version.
 * Importing {@code operator-lib-bom} ensures that.
 */
@NullMarked
package io.operatorlib.internal;

import org.jspecify.annotations.NullMarked;
