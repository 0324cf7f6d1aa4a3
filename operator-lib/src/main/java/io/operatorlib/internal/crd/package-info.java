/** Compares a CRD with the installed one, and applies it if that is safe. */
@NullMarked
package io.operatorlib.internal.crd;

import org.jspecify.annotations.NullMarked;
