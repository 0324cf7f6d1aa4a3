/** Long-lived connections: WebSockets, {@code exec} and {@code portforward}, and their error replies. */
@NullMarked
package io.operatorlib.testing.apiserver.http.internal;

import org.jspecify.annotations.NullMarked;
