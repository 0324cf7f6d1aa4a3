/** Writes the reference pages of custom resources from their CRDs, and checks them. */
@NullMarked
package io.operatorlib.docs.resources;

import org.jspecify.annotations.NullMarked;
