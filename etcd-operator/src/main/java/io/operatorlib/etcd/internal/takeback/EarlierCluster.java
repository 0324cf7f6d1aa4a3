package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.ExcludedMembers;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What is left of one etcd cluster that an earlier EtcdCluster of the same name has run.
 *
 * @param id etcd's cluster ID, hexadecimal
 * @param map the bootstrap record; empty if it is gone, or is that of another etcd cluster
 * @param members the pods and volume claims of its members
 */
record EarlierCluster(String id, Optional<Part> map, List<Part> members) {
    /** Groups the parts that are not the observed cluster's by their cluster IDs. */
    static List<EarlierCluster> among(List<Part> strays) {
        var map = strays.stream()
                .filter(part -> part.type() == Part.Type.RECORD && !part.meta().deleting())
                .findFirst();
        var excluded =
                map.map(part -> ExcludedMembers.of((V1ConfigMap) part.named())).orElse(ExcludedMembers.NO_RESTORE);
        var recorded = map.map(part -> Long.toHexString(read(part).clusterId()));
        var byId = new TreeMap<String, List<Part>>();
        recorded.ifPresent(id -> byId.put(id, new ArrayList<>()));
        strays.stream()
                .filter(part -> part.isOfMember() && !part.isOfFormerMember() && part.mayHaveData())
                .filter(part -> !excluded.contains(part.name(), part.meta().annotations()))
                .forEach(part -> byId.computeIfAbsent(part.annotation(Annotations.CLUSTER_ID), _ -> new ArrayList<>())
                        .add(part));
        return byId.entrySet().stream()
                .map(group -> new EarlierCluster(
                        group.getKey(),
                        map.filter(_ -> recorded.orElseThrow().equals(group.getKey())),
                        group.getValue()))
                .toList();
    }

    private static BootstrapRecord read(Part map) {
        return BootstrapRecord.read((V1ConfigMap) map.named());
    }

    Optional<BootstrapRecord> record() {
        return map.map(EarlierCluster::read);
    }

    Stream<Part> parts() {
        return Stream.concat(map.stream(), members.stream());
    }

    /** The names of the members' objects of a type. */
    List<String> names(Part.Type type) {
        return members.stream()
                .filter(part -> part.type() == type)
                .map(Part::name)
                .toList();
    }

    /** The value of {@code --initial-cluster-token}, from which etcd has computed the IDs. */
    String token() {
        return record().map(BootstrapRecord::token)
                .orElseGet(() -> members.get(0).annotation(Annotations.TOKEN));
    }

    MemberTemplate template() {
        return members.stream()
                .map(part -> part.annotation(Annotations.TEMPLATE))
                .filter(json -> !json.isEmpty())
                .findFirst()
                .map(MemberTemplate::parse)
                .orElseGet(() -> record().orElseThrow().template());
    }

    /** The members whose data is here: on volumes, or in pods. */
    List<String> withData() {
        return holders().stream().map(Part::name).toList();
    }

    /** The objects that hold their data. */
    List<Part> holders() {
        return members.stream()
                .filter(part -> part.type() == Part.Type.CLAIM || isWithoutVolume(part))
                .toList();
    }

    /** Each member has its own template, because the settings may have been changing. */
    MemberTemplate templateOf(Part member) {
        String json = member.annotation(Annotations.TEMPLATE);
        return json.isEmpty() ? template() : MemberTemplate.parse(json);
    }

    private boolean isWithoutVolume(Part member) {
        return templateOf(member).persistent() == null;
    }

    /** When a user chose other data instead; empty if none has. */
    Optional<String> findDeclinedAt() {
        return members.stream()
                .filter(Part::isDeclined)
                .map(claim -> claim.annotation(Annotations.DECLINED))
                .findFirst();
    }

    /** Why it cannot be taken back; empty if its parts are proven to belong together, and here. */
    Optional<String> obstacle(Observed<?, ?> seen) {
        var owned = parts().flatMap(part -> Ownership.otherOwner(part.meta(), seen).stream()
                        .map(owner -> part.name() + " belongs to the " + owner.kind() + " " + owner.name()))
                .findFirst();
        if (owned.isPresent()) {
            return owned;
        }
        var unproven = members.stream()
                .filter(part -> !id.matches("[0-9a-f]{1,16}")
                        || part.annotation(Annotations.TEMPLATE).isEmpty()
                        || token().isEmpty()
                        || !part.annotation(Annotations.TOKEN).equals(token()))
                .findFirst();
        if (unproven.isPresent()) {
            return Optional.of("the annotations of " + unproven.get().name() + " do not prove that it is a member");
        }
        if (isFromElsewhere(seen.meta())) {
            return Optional.of("it is from another namespace, where its members would look for each other");
        }
        return withData().isEmpty() && record().map(BootstrapRecord::hasFormed).orElse(true)
                ? Optional.of("the data of its members is not here")
                : Optional.empty();
    }

    /** A member's ID is computed from its address, which contains the namespace. */
    private boolean isFromElsewhere(Meta cluster) {
        return map.filter(part -> !BootstrapRecord.hasMemberIdsOf((V1ConfigMap) part.named(), cluster))
                        .isPresent()
                || members.stream()
                        .map(part -> part.annotation(Annotations.NAMESPACE))
                        .anyMatch(namespace -> !namespace.isEmpty() && !namespace.equals(cluster.namespace()));
    }

    /** Why only a user can tell whether it has data; empty if it has. Call it only if there is no {@link #obstacle}. */
    Optional<String> doubt() {
        if (members.isEmpty()
                ? template().persistent() != null
                : members.stream().noneMatch(this::isWithoutVolume)) {
            return map.isEmpty()
                            && members.stream()
                                    .anyMatch(part -> !part.annotation(Annotations.UNFORMED)
                                            .isEmpty())
                    ? Optional.of("it is not known to have started, so its volumes may be empty")
                    : Optional.empty();
        }
        // a copy of a seed member's pod starts an empty etcd with the same IDs
        boolean original = record().filter(record -> members.stream()
                        .allMatch(pod -> record.armed()
                                .getOrDefault(pod.name(), pod.meta().uid())
                                .equals(pod.meta().uid())))
                .isPresent();
        return original ? Optional.empty() : Optional.of("it kept its data in its pods, and these may be empty copies");
    }

    /** For people. */
    String describe() {
        var claims = names(Part.Type.CLAIM);
        var pods = names(Part.Type.POD);
        String what = !claims.isEmpty()
                ? "volume claims " + String.join(", ", claims)
                : !pods.isEmpty()
                        ? "pods " + String.join(", ", pods)
                        : "ConfigMap " + map.orElseThrow().name();
        return "the etcd cluster " + id + " (" + what + ")";
    }
}
