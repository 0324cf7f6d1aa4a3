package io.operatorlib.etcd.internal.jobs;

import io.operatorlib.etcd.internal.operator.JobPrograms;
import java.util.List;

/** The commands of this module, as {@code EtcdOperator.main} finds them through {@code META-INF/services}. */
public final class Commands implements JobPrograms {
    @Override
    public int runSnapshot(List<String> arguments) {
        return SnapshotCommand.run(arguments);
    }

    @Override
    public int runRestore(List<String> arguments) {
        return RestoreCommand.run(arguments, System.err);
    }
}
