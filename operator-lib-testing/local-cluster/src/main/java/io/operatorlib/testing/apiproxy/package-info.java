/**
 * {@link io.operatorlib.testing.apiproxy.ApiProxy} injects faults between a real program and a real API server.
 */
@NullMarked
package io.operatorlib.testing.apiproxy;

import org.jspecify.annotations.NullMarked;
