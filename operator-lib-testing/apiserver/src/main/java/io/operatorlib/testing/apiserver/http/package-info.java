/**
 * HTTPS access to the in-memory API server for {@code kubectl}, client-java and any other Kubernetes client: TLS,
 * certificates, tokens, discovery, OpenAPI and kubeconfigs.
 */
@NullMarked
package io.operatorlib.testing.apiserver.http;

import org.jspecify.annotations.NullMarked;
