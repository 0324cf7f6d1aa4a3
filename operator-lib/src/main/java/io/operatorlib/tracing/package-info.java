/**
 * {@link io.operatorlib.tracing.OpenTelemetryTracing} records a span for each reconcile, with a child span for each step. A
 * program that does not use it needs no OpenTelemetry on the class path.
 */
@NullMarked
package io.operatorlib.tracing;

import org.jspecify.annotations.NullMarked;
