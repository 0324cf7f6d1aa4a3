/**
 * Contract tests: whether an implementation of the Kubernetes API answers like a real kube-apiserver ({@link
 * io.operatorlib.testing.contract.KubeApiContract}), and whether the conversion between the versions of a custom resource
 * loses nothing ({@link io.operatorlib.testing.contract.ConversionContract}).
 */
@NullMarked
package io.operatorlib.testing.contract;

import org.jspecify.annotations.NullMarked;
