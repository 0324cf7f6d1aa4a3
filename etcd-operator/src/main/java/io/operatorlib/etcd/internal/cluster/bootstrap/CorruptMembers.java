package io.operatorlib.etcd.internal.cluster.bootstrap;

import com.google.gson.Gson;
import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.CorruptionCheck;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The members whose data was found to differ. It is an annotation of the {@link BootstrapRecord}, from the finding until new
 * members have replaced them and agree with the others.
 *
 * @param names of these members, also after they have been removed
 * @param majority whether a majority agrees on other data. If not, all members are named, because any may be the wrong one
 * @param repeats how often a member that joined for a corrupt one has differed, too
 */
public record CorruptMembers(List<String> names, boolean majority, int repeats) {
    public static final CorruptMembers NONE = new CorruptMembers(List.of(), false, 0);

    private static final String ANNOTATION = EtcdCluster.GROUP + "/corrupt-members";

    /** Then the cause is not the old volume, but for example the memory of a node, and another member would not help. */
    private static final int MOST_REPEATS = 2;

    private static final Gson GSON = new Gson();

    public static CorruptMembers of(Observed<?, ?> seen) {
        return BootstrapRecord.find(seen)
                .flatMap(map -> Optional.ofNullable(map.getMetadata()))
                .map(meta -> meta.getAnnotations())
                .map(annotations -> annotations.get(ANNOTATION))
                .map(json -> GSON.fromJson(json, CorruptMembers.class))
                .orElse(NONE);
    }

    /** The merge patch that stores this. */
    public Map<String, ?> stored() {
        return names.isEmpty()
                ? BootstrapRecord.removeAnnotation(ANNOTATION)
                : BootstrapRecord.annotate(ANNOTATION, GSON.toJson(this));
    }

    /** Those that are still among these members. */
    public List<String> among(Collection<String> members) {
        return names.stream().filter(members::contains).toList();
    }

    /** Tells whether the data of a member is known to be wrong. */
    public boolean isOutvoted(String member) {
        return majority && names.contains(member);
    }

    /** Tells whether the operator replaces them. */
    public boolean areReplaced(ClusterSpec spec) {
        var check = CorruptionCheck.of(spec);
        return majority && repeats <= MOST_REPEATS && check.isEnabled() && check.replaces();
    }

    /** What was found, and what happens or has to be done. */
    public String describe(ClusterSpec spec, Collection<String> members) {
        String listed = String.join(", ", among(members));
        if (!majority) {
            return "the data of " + listed
                    + " differs, and no majority agrees. No member is added or replaced. Restore a"
                    + " backup, or the data of the member that you trust, with an EtcdRestore";
        }
        String found = "the data of " + listed + " differs from that of the majority";
        if (areReplaced(spec)) {
            return found + ", and is being replaced";
        }
        return found
                + (repeats > MOST_REPEATS
                        ? ", as did that of the members that it has replaced: check the nodes and disks"
                        : "")
                + ". It is out of the client Service. To replace it, set spec.maintenance.requests.replaceMember to "
                + among(members).stream().findFirst().orElse("its name");
    }
}
