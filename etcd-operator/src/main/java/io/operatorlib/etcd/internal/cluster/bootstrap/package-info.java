/** The stored record of a cluster's bootstrap, and the template from which its members are made. */
@NullMarked
package io.operatorlib.etcd.internal.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
