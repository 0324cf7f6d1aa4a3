package io.operatorlib.etcd.internal.cluster.membership;

import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdOptions.CompactionMode;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTls;
import io.operatorlib.etcd.internal.cluster.bootstrap.StorageSizes;
import io.operatorlib.etcd.internal.cluster.spec.ClusterOptions;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.StorageSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a spec means that omits TLS, the storage or the compaction. A cluster is <em>new</em> while no member of it can have
 * served, and no volume of an earlier one is its own.
 *
 * <ol>
 *   <li>A value that the spec states counts, also if it weakens the cluster.
 *   <li>A new cluster gets required TLS, volumes, and an hour of history. With {@code legacyDefaults} it gets none of them. With
 *       {@code restoreFrom} its TLS stays undecided, because the data has clients already; the bootstrap asks the user.
 *   <li>Any other cluster keeps each protection that one of its voting members has. A member that is still joining does not count, so
 *       that the revert of a mistyped StorageClass leads back to the former storage.
 * </ol>
 *
 * <p><b>Guarantees.</b> The resource is never written, so a GitOps tool sees no difference, and a later edit of these fields
 * conflicts with no other field manager. A field that is still omitted in the result is a weakness that the user has not chosen.
 */
public final class EffectiveSpec {
    /** Four times etcd's default quota, which leaves room for the log and for the copy that a defragmentation makes. */
    private static final String VOLUME_SIZE = "8Gi";

    /** Long enough for a client to resume its watch after an outage. */
    private static final String HISTORY = "1h";

    private EffectiveSpec() {}

    /** The observation with the omitted fields filled in. Applying it again changes nothing. */
    public static <T> Observed<ClusterSpec, T> apply(Observed<ClusterSpec, T> seen) {
        var spec = seen.spec();
        if (spec.statesTls() && spec.statesStorage() && spec.statesCompaction()) {
            return seen;
        }
        var record = BootstrapRecord.find(seen).map(BootstrapRecord::read);
        var inventory = MemberInventory.of(seen);
        return seen.withSpec(
                isNew(record, inventory) ? forNewCluster(spec) : keep(spec, listTemplates(record, inventory)));
    }

    private static boolean isNew(Optional<BootstrapRecord> record, MemberInventory inventory) {
        return record.map(begun -> begun.wiping() || (begun.restore().isEmpty() && !inventory.mayHaveServed(begun)))
                .orElse(inventory.names().isEmpty());
    }

    private static ClusterSpec forNewCluster(ClusterSpec spec) {
        if (spec.hasLegacyDefaults()) {
            return spec;
        }
        return spec.with(
                spec.statesTls() || spec.restoreFrom() != null
                        ? spec.tlsSpec()
                        : TlsSpec.of(TlsSpec.Clients.REQUIRED, null),
                spec.statesStorage() ? spec.storageSpec() : StorageSpec.ofVolumes(VOLUME_SIZE, null),
                spec.statesCompaction()
                        ? spec.options()
                        : ClusterOptions.withCompaction(spec.options(), CompactionMode.PERIODIC, HISTORY));
    }

    /** The templates of the voting members; that of the bootstrap if nothing is left of them. */
    private static List<MemberTemplate> listTemplates(Optional<BootstrapRecord> record, MemberInventory inventory) {
        var voters = record.map(BootstrapRecord::formed).orElse(List.of());
        var templates = inventory.names().stream()
                .filter(name -> voters.isEmpty() || voters.contains(name))
                .flatMap(name -> inventory.findTemplate(name).stream())
                .toList();
        return templates.isEmpty()
                ? record.map(BootstrapRecord::template).stream().toList()
                : templates;
    }

    private static ClusterSpec keep(ClusterSpec spec, List<MemberTemplate> members) {
        return spec.with(
                spec.statesTls() ? spec.tlsSpec() : findTls(members),
                spec.statesStorage() ? spec.storageSpec() : findStorage(members),
                spec.statesCompaction() ? spec.options() : addCompaction(spec.options(), members));
    }

    private static @Nullable TlsSpec findTls(List<MemberTemplate> members) {
        return members.stream()
                .flatMap(member -> Stream.ofNullable(member.tls()))
                .min(Comparator.comparing((MemberTls tls) -> tls.clients() != TlsSpec.Clients.REQUIRED)
                        .thenComparing(tls -> !tls.asksForCertificates()))
                .map(tls -> new TlsSpec(
                        tls.clients(), tls.secrets(), tls.requireClientCertificate(), null, null, null, null))
                .orElse(null);
    }

    private static @Nullable StorageSpec findStorage(List<MemberTemplate> members) {
        return members.stream()
                .flatMap(member -> Stream.ofNullable(member.persistent()))
                .reduce((one, other) -> StorageSizes.isLess(one.size(), other.size()) ? other : one)
                .map(volumes -> StorageSpec.ofVolumes(volumes.size(), volumes.storageClassName()))
                .orElse(null);
    }

    private static @Nullable ClusterOptions addCompaction(
            @Nullable ClusterOptions stated, List<MemberTemplate> members) {
        return members.stream()
                .filter(MemberTemplate::compacts)
                .flatMap(member -> Stream.ofNullable(member.options()))
                .findFirst()
                .map(options -> ClusterOptions.withCompaction(
                        stated,
                        Objects.requireNonNullElse(options.autoCompactionMode(), CompactionMode.PERIODIC),
                        Objects.requireNonNull(options.autoCompactionRetention())))
                .orElse(stated);
    }
}
