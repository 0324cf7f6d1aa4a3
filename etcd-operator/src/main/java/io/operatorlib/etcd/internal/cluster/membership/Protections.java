package io.operatorlib.etcd.internal.cluster.membership;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.EtcdOptions.CompactionMode;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.StorageSizes;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.spec.ClientAccessCheck;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.StorageSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The TLS, the volumes and the compaction that members have, in the form of a spec. Each is null if they lack it.
 *
 * <p>The bootstrap record notes the last protections on which all voting members agreed, if they differ from its template. The note
 * outlasts the members, and it also has the settings of TLS that no member's template shows.
 */
public record Protections(
        @Nullable TlsSpec tls,
        @Nullable StorageSpec storage,
        @Nullable Compaction compaction) {
    /** On the record: this type, in JSON. */
    private static final String NOTE = EtcdCluster.GROUP + "/protections";

    private static final Protections NONE = new Protections(null, null, null);
    private static final Gson GSON = new Gson();

    /** The values of {@code autoCompactionMode} and {@code autoCompactionRetention}. */
    public record Compaction(CompactionMode mode, String retention) {}

    /**
     * What a running cluster keeps.
     *
     * <ol>
     *   <li>If nothing is left of its voting members, it keeps what the record has noted.
     *   <li>Otherwise it keeps the strictest TLS, the largest volume and a compaction that one of them has. A member that is still
     *       joining does not count, so that the revert of a mistyped StorageClass leads back to the former storage.
     *   <li>A member that accepts both on its way between plain text and TLS stands for the noted TLS, to which a revert leads back.
     * </ol>
     */
    static Protections ofCluster(
            Optional<V1ConfigMap> map, Optional<BootstrapRecord> record, MemberInventory inventory) {
        var noted = record.map(known -> readNote(map.orElseThrow(), known));
        var templates = listTemplates(record, inventory);
        if (templates.isEmpty()) {
            return noted.orElse(NONE);
        }
        var members = templates.stream().map(Protections::of).toList();
        var tls = templates.stream()
                .flatMap(member ->
                        Stream.ofNullable(isChangingTls(member) ? noted.orElse(of(member)).tls : of(member).tls))
                .min(Comparator.comparing((TlsSpec one) -> !one.isRequired())
                        .thenComparing(one -> !one.asksForCertificates()));
        var storage = templates.stream()
                .flatMap(member -> Stream.ofNullable(member.persistent()))
                .reduce((one, other) -> StorageSizes.isLess(one.size(), other.size()) ? other : one)
                .map(volumes -> StorageSpec.ofVolumes(volumes.size(), volumes.storageClassName()));
        var compaction = members.stream()
                .flatMap(member -> Stream.ofNullable(member.compaction))
                .findFirst();
        return new Protections(tls.orElse(null), storage.orElse(null), compaction.orElse(null))
                .withNamesOf(noted.orElse(NONE).tls);
    }

    /**
     * The note for the record, as annotations; none if it has that note already, or if the members do not agree.
     *
     * @param spec the effective spec
     */
    public static Map<String, String> findNote(
            V1ConfigMap map, BootstrapRecord record, MemberInventory inventory, ClusterSpec spec) {
        var templates = listTemplates(Optional.of(record), inventory);
        var agreed = templates.stream().map(Protections::of).distinct().toList();
        if (!record.hasFormed() || agreed.size() != 1 || templates.stream().anyMatch(Protections::isChangingTls)) {
            return Map.of();
        }
        var noted = readNote(map, record);
        var declared = spec.tls();
        boolean usable =
                declared != null && ClientAccessCheck.nameProblems(declared).isEmpty();
        var present = agreed.get(0).withNamesOf(usable ? declared : noted.tls);
        return present.equals(noted) ? Map.of() : Map.of(NOTE, GSON.toJson(present));
    }

    private static Protections readNote(V1ConfigMap map, BootstrapRecord record) {
        String json = Ownership.meta(map.getMetadata()).annotations().get(NOTE);
        return json == null ? of(record.template()) : GSON.fromJson(json, Protections.class);
    }

    private static List<MemberTemplate> listTemplates(Optional<BootstrapRecord> record, MemberInventory inventory) {
        var voters = record.map(BootstrapRecord::formed).orElse(List.of());
        return inventory.names().stream()
                .filter(name -> voters.isEmpty() || voters.contains(name))
                .flatMap(name -> inventory.findTemplate(name).stream())
                .toList();
    }

    private static boolean isChangingTls(MemberTemplate member) {
        return member.tls() != null && member.tls().peers() == TlsSpec.Clients.OPTIONAL;
    }

    private static Protections of(MemberTemplate member) {
        var tls = member.tls();
        var volumes = member.persistent();
        var options = member.options();
        return new Protections(
                tls == null
                        ? null
                        : new TlsSpec(
                                tls.clients(), tls.secrets(), tls.requireClientCertificate(), null, null, null, null),
                volumes == null ? null : StorageSpec.ofVolumes(volumes.size(), volumes.storageClassName()),
                options == null || !member.compacts()
                        ? null
                        : new Compaction(
                                Objects.requireNonNullElse(options.autoCompactionMode(), CompactionMode.PERIODIC),
                                Objects.requireNonNull(options.autoCompactionRetention())));
    }

    /** Adds the settings that reach members only through their certificates. */
    private Protections withNamesOf(@Nullable TlsSpec other) {
        if (tls == null || other == null) {
            return this;
        }
        var named = new TlsSpec(
                tls.clients(),
                tls.secrets(),
                tls.requireClientCertificate(),
                other.extraNames(),
                other.clusterDomain(),
                null,
                other.updates());
        return new Protections(named, storage, compaction);
    }
}
