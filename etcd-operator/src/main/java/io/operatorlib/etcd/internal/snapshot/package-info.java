/**
 * What the operator and its Jobs both know about stored snapshots: their manifests, names and revisions, and the reasons for
 * which a Job fails. The programs that read and write a store are in the module {@code etcd-operator-jobs}.
 *
 * <p>The operator's pods and the kubectl plugin pass these options to the command {@code snapshot}, beside those that the manual has:
 *
 * <ul>
 *   <li>{@code save --members URL,URL}: additional client URLs, which are contacted first.
 *   <li>{@code save --extra}: the snapshot does not count for {@code --keep N}, and is deleted once N newer ones are kept.
 *   <li>{@code save --cluster-uid UID} and {@code --resource FILE}: the EtcdCluster's UID and its JSON, for the manifest.
 *   <li>{@code follow --port N}: like {@code save}, but uploads changes continuously, and serves {@code /status}.
 *   <li>{@code fetch --own ID,ID}: the UID and etcd's ID of the cluster that is restored.
 *   <li>{@code fetch --or-empty}: writes an empty database if there are neither snapshots nor changes, and otherwise the latest state.
 *       With {@code --require-marker}, that needs an object {@code NAMESPACE/NAME/start-empty} that is at most a day old.
 *   <li>{@code fetch --scheduled}: the owner is a schedule, so later changes of another owner cause a warning.
 *   <li>{@code list --to TARGET} or {@code --snapshot NAME}: reports in {@code choice} what {@code replay} would restore.
 *   <li>{@code --no-fallback} and {@code list --created TIME} have no effect. Stored restores and the plugin of an earlier release pass them.
 * </ul>
 */
@NullMarked
package io.operatorlib.etcd.internal.snapshot;

import org.jspecify.annotations.NullMarked;
