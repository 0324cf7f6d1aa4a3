/**
 * The kubelet: what makes pods that are bound to a node run there, and reports how they are. It is a client of any API
 * server and knows of processes only what its {@link io.operatorlib.testing.cluster.internal.runtime.ContainerRuntime} tells it.
 *
 * <p>{@code PodWorker} runs one pod: its volumes, environment, containers, probes, status and Events.
 */
@NullMarked
package io.operatorlib.testing.cluster.internal.kubelet;

import org.jspecify.annotations.NullMarked;
