/** Defaults and validation of the kinds that Kubernetes has built in. */
@NullMarked
package io.operatorlib.testing.apiserver.internal.builtin;

import org.jspecify.annotations.NullMarked;
