/**
 * The engine: it takes keys from the work queue, observes their resources, calls the reconcilers, and carries out their
 * plans. One {@link io.operatorlib.internal.engine.ControllerLoop} runs each controller.
 *
 * <p>The loop is in this package. Its parts are in packages of their own, none of which knows the loop:
 *
 * <ul>
 *   <li>{@code caches} and {@code observe}: what the caches show of a resource
 *   <li>{@code credentials}: the Secrets that cleanups need
 *   <li>{@code concealment}: the values of Secrets that no message may show
 *   <li>{@code crds}: the installed CRDs, and the resources that are held back because of them
 *   <li>{@code attempt}: one reconcile attempt, with its deadline and its result
 *   <li>{@code places}: when a slow reconcile or poll lets the next one begin
 *   <li>{@code plan}: carrying out a plan. It uses {@code steps}, {@code objects},
 *       {@code secrets}, {@code records} and {@code write}, which the manual's page on the architecture explains
 *   <li>{@code status}: merging and writing the status
 *   <li>{@code systems}: turning external objects into polls and writes
 *   <li>{@code polls}: polling the state of external systems
 *   <li>{@code monitor}: metrics, log, explanations, and the search for lost resources
 *   <li>{@code events}: the Kubernetes Events that plans emit
 *   <li>{@code shard}: dividing the resources among several installations
 * </ul>
 *
 * <p>The package {@code dryrun} runs an engine that writes nothing.
 */
@NullMarked
package io.operatorlib.internal.engine;

import org.jspecify.annotations.NullMarked;
