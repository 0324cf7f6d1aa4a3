/**
 * {@link io.operatorlib.testing.apiserver.internal.http.ApiServerHttps} serves the in-memory API server to kubectl and any other
 * Kubernetes client, also over long-lived connections: WebSockets, {@code exec} and {@code portforward}.
 */
@NullMarked
package io.operatorlib.testing.apiserver.internal.http;

import org.jspecify.annotations.NullMarked;
