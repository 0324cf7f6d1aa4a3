/** The command {@code migrate}, which reads the etcd of a StatefulSet and copies it into a new EtcdCluster. */
@NullMarked
package io.operatorlib.kubectl.internal.migration;

import org.jspecify.annotations.NullMarked;
