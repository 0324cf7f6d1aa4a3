/**
 * {@link io.operatorlib.testing.apiproxy.ApiProxy} injects faults between a real program and a real API server.
 * {@link io.operatorlib.testing.apiproxy.internal.ApiFaultKind} lists typical ones.
 */
@NullMarked
package io.operatorlib.testing.apiproxy;

import org.jspecify.annotations.NullMarked;
