/** {@link io.operatorlib.fabric8.Fabric8} lets an operator use model classes that were written for fabric8's Kubernetes client. */
@NullMarked
package io.operatorlib.fabric8;

import org.jspecify.annotations.NullMarked;
