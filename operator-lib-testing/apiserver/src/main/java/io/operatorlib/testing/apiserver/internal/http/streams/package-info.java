/** Long-lived connections: WebSockets, {@code exec} and {@code portforward}, and their error replies. */
@NullMarked
package io.operatorlib.testing.apiserver.internal.http.streams;

import org.jspecify.annotations.NullMarked;
