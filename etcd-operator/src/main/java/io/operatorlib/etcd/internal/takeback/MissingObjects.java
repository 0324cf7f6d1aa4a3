package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.ExcludedMembers;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.EffectiveSpec;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.secrets.TlsCopies;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of the objects that a cluster should have, and that its watches do not show. They are read from the API server before
 * the reconcile, because a watch also misses an object that has only lost a label. A converged cluster has none.
 */
final class MissingObjects {
    private MissingObjects() {}

    static Set<String> findRecord(Observed<ClusterSpec, ClusterStatus> seen) {
        boolean unstarted = Objects.equals(seen.spec().size(), 0)
                && seen.watched(V1PersistentVolumeClaim.class).isEmpty()
                && !seen.meta().annotations().containsKey(Annotations.CLUSTER_ID);
        return unstarted
                ? Set.of()
                : keepUnseen(
                        seen,
                        Stream.of(BootstrapRecord.configMapName(seen.meta().name())),
                        V1ConfigMap.class);
    }

    static Set<String> findPods(Observed<ClusterSpec, ClusterStatus> seen) {
        boolean hibernates = Objects.equals(seen.spec().size(), 0)
                && findMap(seen)
                        .map(BootstrapRecord::read)
                        .filter(BootstrapRecord::hibernating)
                        .isPresent();
        return hibernates ? Set.of() : keepUnseen(seen, listMembers(seen), PodView.class);
    }

    static Set<String> findClaims(Observed<ClusterSpec, ClusterStatus> seen) {
        var withoutVolume = seen.owned(PodView.class).stream()
                .filter(pod -> pod.template().map(MemberTemplate::persistent).isEmpty())
                .map(PodView::name)
                .toList();
        return keepUnseen(
                seen, listMembers(seen).filter(name -> !withoutVolume.contains(name)), V1PersistentVolumeClaim.class);
    }

    static Set<String> findSecrets(Observed<ClusterSpec, ClusterStatus> seen) {
        var names = new TreeSet<String>();
        seen.owned(PodView.class).stream()
                .filter(pod -> pod.template()
                        .filter(MemberTemplate::hasIssuedCertificate)
                        .isPresent())
                .forEach(pod -> names.add(pod.name()));
        var tls = EffectiveSpec.apply(seen).spec().tls();
        if (!names.isEmpty() || (tls != null && tls.secrets() == null)) {
            names.add(SecretNames.authority(seen.meta()));
            names.add(SecretNames.spare(seen.meta()));
            names.add(SecretNames.client(seen.meta().name()));
            listMembers(seen).forEach(names::add);
        }
        if ((tls != null && tls.secrets() != null)
                || seen.owned(PodView.class).stream().anyMatch(MissingObjects::needsCopies)) {
            names.add(SecretNames.copies(seen.meta().name()));
        }
        if (seen.spec().signsTokens()) {
            names.add(SecretNames.tokenKey(seen.meta()));
        }
        if (seen.spec().authentication() != null) {
            names.add(SecretNames.operatorUser(seen.meta()));
        }
        return keepUnseen(seen, names.stream(), IssuedSecret.class);
    }

    private static boolean needsCopies(PodView pod) {
        return pod.template()
                .map(MemberTemplate::tls)
                .filter(tls ->
                        tls.secrets() != null || String.valueOf(tls.trust()).startsWith(TlsCopies.OVERLAP))
                .isPresent();
    }

    /** The bootstrap record, also before its adoption. */
    static Optional<V1ConfigMap> findMap(Observed<?, ?> seen) {
        return BootstrapRecord.find(seen)
                .or(() -> Part.all(seen).stream()
                        .filter(part -> part.type() == Part.Type.RECORD)
                        .map(part -> (V1ConfigMap) part.named())
                        .findFirst());
    }

    /** Each of these sources may be the last one that knows a member. */
    private static Stream<String> listMembers(Observed<ClusterSpec, ClusterStatus> seen) {
        var names = new TreeSet<String>();
        findMap(seen).ifPresent(map -> {
            var record = BootstrapRecord.read(map);
            names.addAll(record.hasFormed() ? record.formed() : record.seeds());
            var restore = ExcludedMembers.of(map);
            names.add(restore.seed());
            names.addAll(restore.replaced());
        });
        seen.externalState(Membership.class).known().stream()
                .flatMap(membership -> membership.members().stream())
                .forEach(member -> names.add(Addresses.memberName(seen.meta(), member.peerUrl())));
        seen.owned(PodView.class).forEach(pod -> names.add(pod.name()));
        MemberVolume.of(seen).forEach(claim -> names.add(Part.of(claim).name()));
        return names.stream().filter(name -> MemberNames.isOf(seen.meta().name(), name));
    }

    private static Set<String> keepUnseen(Observed<?, ?> seen, Stream<String> expected, Class<?> type) {
        var names = expected.collect(Collectors.toCollection(TreeSet::new));
        listSeen(seen, type).forEach(part -> names.remove(part.name()));
        return names;
    }

    /** What the watches show of a type. An object may come twice. */
    static Stream<Part> listSeen(Observed<?, ?> seen, Class<?> type) {
        List<?> owned = type == V1PersistentVolumeClaim.class ? List.of() : seen.owned(type);
        return Stream.concat(owned.stream(), seen.watched(type).stream()).map(Part::of);
    }
}
