/**
 * Tracing with OpenTelemetry: one span for each reconcile, with a child span for each step. The package is optional: a
 * program that does not use it needs no OpenTelemetry on the class path.
 */
@NullMarked
package io.operatorlib.tracing;

import org.jspecify.annotations.NullMarked;
