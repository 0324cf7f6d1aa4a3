/**
 * Benchmarks of the operator's image on three real nodes: large databases, and an hour of network faults.
 * {@code tools/benchmarks/real-nodes} runs them, and {@code docs/etcd-operator/sizing.md} has their figures.
 */
package io.operatorlib.etcd.e2e.sizing;
