package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.etcd.internal.cluster.pods.ProgramResources;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.reconcile.SpecAcceptance;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import java.util.Map;
import java.util.Optional;

/** Asks the operator's own code about the spec of a new cluster. Only a migration loads that code, so other commands start without it. */
record OperatorRules(Doc spec) {
    /** Finds what the operator would refuse, beyond the schema of the CRD. */
    void requireAccepted(String name) {
        SpecAcceptance.findProblemOfNew(name, decode()).ifPresent(problem -> {
            throw refuse(problem);
        });
    }

    /** The resources for the snapshot of the old cluster, whose settings the operator does not know; empty if its defaults do. */
    Optional<Doc> findSnapshotResources() {
        return ProgramResources.findRaisedMemory(decode().plainOptions())
                .map(memory -> Doc.NONE
                        .with("requests", Map.of("cpu", "50m", "memory", "192Mi"))
                        .with("limits.memory", memory));
    }

    private ClusterSpec decode() {
        try {
            return Codec.SHARED.decode(ClusterSpec.class, spec.json());
        } catch (CodecException e) {
            throw refuse("spec." + e.getMessage());
        }
    }

    private static Failure refuse(String problem) {
        return new Failure(
                "the operator would refuse the new EtcdCluster: " + problem
                        + "\nCorrect it with --spec, in which null removes a field, as in '{options: {maxRequestBytes: null}}'.");
    }
}
