/**
 * The Kubernetes API as methods: {@link io.operatorlib.internal.kube.KubeClient} offers its verbs on top of any
 * {@link io.operatorlib.spi.KubeApi}, and {@link io.operatorlib.internal.kube.ClientJavaKubeApi} connects to a real
 * server. Add a new stored format to the package {@code formats}, not here.
 */
@NullMarked
package io.operatorlib.internal.kube;

import org.jspecify.annotations.NullMarked;
