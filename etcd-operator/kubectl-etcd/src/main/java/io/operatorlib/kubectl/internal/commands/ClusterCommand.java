package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.base.Subcommand;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** A command for one EtcdCluster, which it finds first. */
abstract class ClusterCommand extends Subcommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CLUSTER",
            converter = Resources.Name.class,
            description =
                    "The EtcdCluster. A command that changes nothing takes the only one of the namespace by default.")
    String clusterName = "";

    ClusterCommand(Plugin plugin) {
        super(plugin);
    }

    /** Returns the exit code. */
    abstract int run(Kubectl kubectl, Doc cluster);

    boolean needsName() {
        return false;
    }

    /** What is wrong with the options together; empty if nothing is. */
    Optional<String> findUsageError() {
        return Optional.empty();
    }

    @Override
    protected final int execute() {
        if (needsName() && clusterName.isEmpty()) {
            terminal.tell(
                    "error: name the cluster. To list them: " + plugin.kubectl().suggest("get", "etcd"));
            return ExitCode.USAGE;
        }
        var error = findUsageError();
        if (error.isPresent()) {
            terminal.tell("error: " + error.get());
            return ExitCode.USAGE;
        }
        var cluster = findCluster(plugin.kubectl());
        return run(plugin.kubectl().in(cluster.text("metadata.namespace")), cluster);
    }

    private Doc findCluster(Kubectl kubectl) {
        var found = clusterName.isEmpty()
                ? kubectl.list(Resources.CLUSTERS)
                : Stream.of(kubectl.get(Resources.CLUSTERS, clusterName))
                        .filter(Doc::exists)
                        .toList();
        if (found.size() > 1) {
            throw new Failure("name one of the clusters: " + Resources.names(found));
        }
        if (found.isEmpty()) {
            throw new Failure(("there is no EtcdCluster " + clusterName).strip() + " in the namespace "
                    + Text.or(kubectl.namespace(), "of the context") + ". To list all: "
                    + kubectl.in("").suggest("get", "etcd", "-A"));
        }
        return found.get(0);
    }
}
