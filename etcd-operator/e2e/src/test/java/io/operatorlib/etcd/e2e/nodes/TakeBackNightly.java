package io.operatorlib.etcd.e2e.nodes;

import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.TakeBackE2E;
import io.operatorlib.quickstart.OnCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** A cluster on three real nodes that comes back with another UID, with Kubernetes' own garbage collector and volume binding. */
class TakeBackNightly {
    @Test
    void aNamespaceThatIsRestoredWithoutOwnersHasItsMembersAndKeys(
            @TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        try (var cluster = RealCluster.withOperator(folder)) {
            var db = new TakeBackE2E.Database(
                    cluster.namespace("take-back"), OnCluster.version(BuildOutput.file("etcd-operator")));
            db.isRestoredWithoutOwners(/* withPods= */ true);
            db.isRestoredWithoutOwners(/* withPods= */ false);
            db.isOrphanedAndCreatedAgain();
            db.isReinstalledOnRetainedVolumes();
        }
    }
}
