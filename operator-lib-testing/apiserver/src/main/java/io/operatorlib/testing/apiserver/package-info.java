/**
 * {@link io.operatorlib.testing.apiserver.ApiServer} is a Kubernetes API server inside the JVM. What it does not support it
 * refuses with an error that names it.
 */
@NullMarked
package io.operatorlib.testing.apiserver;

import org.jspecify.annotations.NullMarked;
