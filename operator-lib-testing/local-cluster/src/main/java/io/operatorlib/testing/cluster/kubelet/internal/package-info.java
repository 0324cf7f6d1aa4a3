/**
 * How the kubelet runs a pod: volumes, environment, containers, probes, status and Events. {@code PodWorker} is the
 * entry point.
 */
@NullMarked
package io.operatorlib.testing.cluster.kubelet.internal;

import org.jspecify.annotations.NullMarked;
