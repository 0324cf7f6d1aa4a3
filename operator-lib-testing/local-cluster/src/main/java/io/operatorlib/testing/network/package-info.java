/** Network faults between real processes: a TCP proxy that cuts, delays and breaks connections. */
@NullMarked
package io.operatorlib.testing.network;

import org.jspecify.annotations.NullMarked;
