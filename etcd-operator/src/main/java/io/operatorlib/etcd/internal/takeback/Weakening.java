package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what the spec of a new EtcdCluster would take from an earlier cluster. After an adoption each difference is carried out like
 * an edit, although the spec may have been written for another cluster that only has the same name.
 *
 * <p>An omitted field takes nothing, because a cluster that is taken back keeps what its members have. If the members differ, as
 * during a rollout, it is enough that one of them would lose something.
 *
 * @param stated the spec as the user wrote it, without the defaults of a new cluster
 */
record Weakening(ClusterSpec stated, EarlierCluster cluster) {
    /** For people: each field with its effect. Empty if the spec takes nothing. */
    List<String> describe() {
        return Stream.of(checkTls(), checkUsers(), checkVersion(), checkStorage(), checkSize(), checkCompaction())
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> checkTls() {
        var had = cluster.members().stream()
                .flatMap(member -> Stream.ofNullable(cluster.templateOf(member).tls()))
                .toList();
        if (!stated.statesTls() || had.isEmpty()) {
            return Optional.empty();
        }
        var tls = stated.tls();
        if (tls == null || (!tls.isRequired() && templates().anyMatch(MemberTemplate::encryptsClients))) {
            return Optional.of("spec.tls.clients would admit plain text");
        }
        if (!tls.asksForCertificates() && had.stream().anyMatch(used -> used.asksForCertificates())) {
            return Optional.of("spec.tls.requireClientCertificate would admit clients without a certificate");
        }
        boolean sameSource = had.stream()
                .allMatch(used -> used.secrets() == null
                        ? tls.secrets() == null
                        : used.secrets().hasMembersOf(tls.secrets()));
        return sameSource ? Optional.empty() : Optional.of("spec.tls.secrets would admit other certificates");
    }

    private Optional<String> checkUsers() {
        var auth = stated.authentication();
        if (auth == null) {
            return Optional.empty();
        }
        var notes =
                cluster.parts().flatMap(part -> UsersNote.find(part).stream()).toList();
        if (!auth.enabled()) {
            return !notes.isEmpty() && notes.stream().allMatch(UsersNote.OFF::equals)
                    ? Optional.empty()
                    : Optional.of("spec.authentication.enabled would admit clients without a user");
        }
        String declared = UsersNote.of(stated, auth);
        return notes.stream().allMatch(note -> note.equals(declared) || note.equals(UsersNote.OFF))
                ? Optional.empty()
                : Optional.of("spec.authentication or spec.userSecret would change its users");
    }

    private Optional<String> checkVersion() {
        var declared = EtcdRelease.parse(stated.version());
        return cluster.holders().stream()
                .flatMap(member -> findRelease(member).stream())
                .max(Comparator.naturalOrder())
                .filter(ran -> declared.isPresent() && declared.get().compareTo(ran) < 0)
                .map(ran -> "spec.version would downgrade it from " + (ran.patch() == 0 ? "3." + ran.minor() : ran));
    }

    /** The version in unproven settings may be a typo that the new spec corrects. Then only the minor version is known. */
    private Optional<EtcdRelease> findRelease(Part member) {
        var release = cluster.templateOf(member).release();
        return member.annotation(Annotations.UNPROVEN).isEmpty()
                ? release
                : EtcdRelease.parse(member.annotation(BootstrapRecord.CLUSTER_VERSION) + ".0")
                        .or(() -> release);
    }

    private Optional<String> checkStorage() {
        var claims = cluster.members().stream()
                .filter(member -> member.type() == Part.Type.CLAIM)
                .toList();
        if (!stated.statesStorage() || claims.isEmpty()) {
            return Optional.empty();
        }
        if (!stated.persistent()) {
            return Optional.of("spec.storage.emptyDir would move its data off the volumes");
        }
        var effects = new ArrayList<String>();
        if (!MemberVolume.outlivesCluster(stated) && claims.stream().anyMatch(ClaimUpkeep::wasKept)) {
            effects.add("spec.storage.persistent.retention would delete its volumes with this EtcdCluster");
        }
        if (claims.stream().anyMatch(this::wouldBeReplaced)) {
            effects.add("spec.storage.persistent would replace its volumes with smaller ones or another class");
        }
        return effects.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", effects));
    }

    private boolean wouldBeReplaced(Part claim) {
        var template = cluster.templateOf(claim);
        var declared = Objects.requireNonNull(stated.storage());
        var recorded = template.persistent();
        if (recorded == null) {
            return false;
        }
        var present = MemberVolume.present((V1PersistentVolumeClaim) claim.named(), recorded, declared.persistent());
        return MemberChange.between(template.storedIn(new Storage(null, present)), template.storedIn(declared))
                == MemberChange.MEMBER;
    }

    /** Size 0 hibernates the cluster, which keeps all members. */
    private Optional<String> checkSize() {
        int size = Objects.requireNonNullElse(stated.size(), 0);
        int members = cluster.record()
                .map(record -> record.formed().size())
                .orElseGet(() -> cluster.holders().size());
        return size > 0 && size < members
                ? Optional.of("spec.size would remove " + (members - size) + " of its " + members + " members")
                : Optional.empty();
    }

    private Optional<String> checkCompaction() {
        return stated.statesCompaction()
                        && !MemberTemplate.of(stated, Optional.empty()).compacts()
                        && templates().anyMatch(MemberTemplate::compacts)
                ? Optional.of("spec.options would turn its compaction off")
                : Optional.empty();
    }

    private Stream<MemberTemplate> templates() {
        return cluster.members().stream().map(cluster::templateOf);
    }
}
