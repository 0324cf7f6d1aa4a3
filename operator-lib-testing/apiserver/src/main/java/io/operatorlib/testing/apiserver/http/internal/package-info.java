/** Long-lived connections: watch streams, and {@code exec} and {@code portforward} over WebSockets. */
@NullMarked
package io.operatorlib.testing.apiserver.http.internal;

import org.jspecify.annotations.NullMarked;
