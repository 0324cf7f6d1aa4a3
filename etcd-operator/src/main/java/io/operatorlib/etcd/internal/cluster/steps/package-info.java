/** The next steps for the members of a cluster in each of its states: bootstrapping, serving, unreachable, hibernated. */
@NullMarked
package io.operatorlib.etcd.internal.cluster.steps;

import org.jspecify.annotations.NullMarked;
