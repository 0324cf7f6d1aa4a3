/** {@link io.operatorlib.testing.network.TcpProxy} cuts, delays and breaks connections between real processes. */
@NullMarked
package io.operatorlib.testing.network;

import org.jspecify.annotations.NullMarked;
