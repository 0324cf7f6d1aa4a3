/** What a kubelet asks of a container runtime, the addresses of its pods, and a runtime of models for simulations. */
@NullMarked
package io.operatorlib.testing.cluster.internal.runtime;

import org.jspecify.annotations.NullMarked;
