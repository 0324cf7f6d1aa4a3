package io.operatorlib.etcd.internal.cluster.membership;

import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdOptions;
import io.operatorlib.etcd.EtcdOptions.CompactionMode;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.spec.ClusterOptions;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.StorageSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.util.Optional;

/**
 * Decides what a spec means that omits TLS, the storage or the compaction. A cluster is <em>new</em> while no member of it can have
 * served, and no volume of an earlier one is its own.
 *
 * <ol>
 *   <li>A value that the spec states counts, also if it weakens the cluster.
 *   <li>A new cluster gets required TLS, volumes, and an hour of history. With {@code legacyDefaults} it gets none of them. With
 *       {@code restoreFrom} its TLS stays undecided, because the data has clients already; the bootstrap asks the user.
 *   <li>Any other cluster keeps its {@link Protections}.
 * </ol>
 *
 * <p><b>Guarantees.</b> The resource is never written, so a GitOps tool sees no difference, and a later edit of these fields
 * conflicts with no other field manager. A field that is still omitted in the result is a weakness that the user has not chosen.
 */
public final class EffectiveSpec {
    /** Room for the log, and for the copy that a defragmentation makes. */
    private static final int VOLUME_PER_QUOTA = 4;

    private static final long SMALLEST_VOLUME_GIB = 8;

    /** Long enough for a client to resume its watch after an outage. */
    private static final Protections.Compaction HISTORY = new Protections.Compaction(CompactionMode.PERIODIC, "1h");

    private EffectiveSpec() {}

    /** The observation with the omitted fields filled in. Applying it again changes nothing. */
    public static <T> Observed<ClusterSpec, T> apply(Observed<ClusterSpec, T> seen) {
        var spec = seen.spec();
        if (spec.statesTls() && spec.statesStorage() && spec.statesCompaction()) {
            return seen;
        }
        var map = BootstrapRecord.find(seen);
        var record = map.map(BootstrapRecord::read);
        var inventory = MemberInventory.of(seen);
        if (!isNew(spec, record, inventory)) {
            return seen.withSpec(fillIn(spec, Protections.ofCluster(map, record, inventory)));
        }
        return spec.hasLegacyDefaults() ? seen : seen.withSpec(fillIn(spec, chooseForNewCluster(spec)));
    }

    /** A restore that has begun without a stated TLS is that of an earlier release, and goes on as it is. */
    private static boolean isNew(ClusterSpec spec, Optional<BootstrapRecord> record, MemberInventory inventory) {
        return record.map(begun -> begun.wiping()
                        || (!inventory.mayHaveServed(begun) && (begun.restore().isEmpty() || spec.statesTls())))
                .orElse(inventory.names().isEmpty());
    }

    private static Protections chooseForNewCluster(ClusterSpec spec) {
        long quota = Optional.ofNullable(spec.plainOptions())
                .map(EtcdOptions::quotaBackendBytes)
                .orElse(0L);
        long gibibytes =
                Math.max(SMALLEST_VOLUME_GIB, (long) Math.ceil((double) quota * VOLUME_PER_QUOTA / (1L << 30)));
        return new Protections(
                spec.restoreFrom() == null ? TlsSpec.of(TlsSpec.Clients.REQUIRED, null) : null,
                StorageSpec.ofVolumes(gibibytes + "Gi", null),
                HISTORY);
    }

    private static ClusterSpec fillIn(ClusterSpec spec, Protections given) {
        var compaction = given.compaction();
        return spec.with(
                spec.statesTls() ? spec.tlsSpec() : given.tls(),
                spec.statesStorage() ? spec.storageSpec() : given.storage(),
                spec.statesCompaction() || compaction == null
                        ? spec.options()
                        : ClusterOptions.withCompaction(spec.options(), compaction.mode(), compaction.retention()));
    }
}
