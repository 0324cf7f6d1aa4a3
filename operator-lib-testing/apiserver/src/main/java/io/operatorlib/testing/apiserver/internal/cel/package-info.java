/** Validation rules in the Common Expression Language (CEL), with the functions that Kubernetes adds to it. */
@NullMarked
package io.operatorlib.testing.apiserver.internal.cel;

import org.jspecify.annotations.NullMarked;
