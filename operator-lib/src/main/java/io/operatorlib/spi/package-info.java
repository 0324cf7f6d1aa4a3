/**
 * The two I/O boundaries of the library. Every exchange with Kubernetes goes through
 * {@link io.operatorlib.spi.KubeApi}. All time, waiting, threads and randomness go through
 * {@link io.operatorlib.spi.Scheduler}. Their implementations decide whether an operator runs against a real cluster or
 * in a deterministic simulation.
 */
@NullMarked
package io.operatorlib.spi;

import org.jspecify.annotations.NullMarked;
