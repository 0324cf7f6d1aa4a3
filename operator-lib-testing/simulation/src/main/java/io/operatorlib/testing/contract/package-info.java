/**
 * {@link io.operatorlib.testing.contract.ConversionContract} tests that the conversion between the versions of a custom resource loses
 * nothing. {@link io.operatorlib.testing.contract.KubeApiServerProcess} starts a real kube-apiserver for a test.
 */
@NullMarked
package io.operatorlib.testing.contract;

import org.jspecify.annotations.NullMarked;
