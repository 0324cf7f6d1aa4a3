package io.operatorlib.etcd.internal.operator;

import java.util.List;

/**
 * The commands of the operator's image that run in the pods of backups and restores. The module {@code etcd-operator-jobs}
 * provides them as a service, so that the reconcilers are compiled without the libraries of the stores.
 *
 * <p>Each method gets the arguments after the name of its command, and returns the exit code.
 */
public interface JobPrograms {
    /** The command {@code snapshot}, which Jobs and the uploaders of continuous backups run. */
    int runSnapshot(List<String> arguments);

    /** The command {@code restore}, which the init containers of a restored member run. */
    int runRestore(List<String> arguments);
}
