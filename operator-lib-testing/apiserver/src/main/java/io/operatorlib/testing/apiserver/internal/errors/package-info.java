/** The errors with which the server answers a request, worded as Kubernetes words them. */
@NullMarked
package io.operatorlib.testing.apiserver.internal.errors;

import org.jspecify.annotations.NullMarked;
