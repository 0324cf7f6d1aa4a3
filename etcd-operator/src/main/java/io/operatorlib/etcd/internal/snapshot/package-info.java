/**
 * What the operator and its Jobs both know about stored snapshots: their manifests, names and revisions, and the reasons for
 * which a Job fails. The programs that read and write a store are in the module {@code etcd-operator-jobs}.
 */
@NullMarked
package io.operatorlib.etcd.internal.snapshot;

import org.jspecify.annotations.NullMarked;
