package io.operatorlib.etcd.internal.takeback;

import com.google.gson.Gson;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.spec.AuthSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClientAccessCheck;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The annotation that says which authentication the spec of a cluster has declared. The users are in etcd's data, and in no member's
 * template, so nothing else tells whether a later spec would change them.
 */
final class UsersNote {
    /** On the record and the volume claims of members: {@link #OFF}, or a hash of the declared users. */
    private static final String NOTE = EtcdCluster.GROUP + "/authentication";

    static final String OFF = "off";

    private UsersNote() {}

    /** Empty if no authentication was declared, or if an earlier release has left the object. */
    static Optional<String> find(Part part) {
        return Optional.of(part.annotation(NOTE)).filter(note -> !note.isEmpty());
    }

    /** The note for a spec. It covers the names of Secrets, and no password. */
    static String of(ClusterSpec spec, AuthSpec auth) {
        var users = auth.declared().stream()
                .sorted(Comparator.comparing(AuthSpec.User::name))
                .toList();
        return auth.enabled()
                ? BackupNames.hash(new Gson().toJson(List.of(String.valueOf(spec.userSecret()), users)))
                : OFF;
    }

    /** Without {@code spec.authentication} the users stay, and so does their hash. But somebody may turn authentication on by hand. */
    static Plan<ClusterStatus> update(Plan<ClusterStatus> plan, ClusterSpec spec, Part part) {
        if (ClientAccessCheck.userProblem(spec).isPresent()) {
            return plan; // a refused edit changes no user
        }
        var auth = spec.authentication();
        String present = part.annotation(NOTE);
        if (auth == null) {
            return present.equals(OFF) ? plan.patch(part.named(), BootstrapRecord.removeAnnotation(NOTE)) : plan;
        }
        String note = of(spec, auth);
        return note.equals(present) ? plan : plan.patch(part.named(), BootstrapRecord.annotate(NOTE, note));
    }
}
