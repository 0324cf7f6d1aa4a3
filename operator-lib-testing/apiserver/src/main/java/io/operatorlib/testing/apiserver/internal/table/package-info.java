/**
 * Tables of objects, as {@code kubectl get} prints them. The columns of built-in kinds are defined here; those of
 * custom kinds come from {@code additionalPrinterColumns}.
 */
@NullMarked
package io.operatorlib.testing.apiserver.internal.table;

import org.jspecify.annotations.NullMarked;
