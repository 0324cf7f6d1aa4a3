package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Host;
import io.operatorlib.kubectl.internal.io.Interruption;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Terminal;
import io.operatorlib.kubectl.internal.io.Text;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** A command for one EtcdCluster. It finds the cluster, and after an error or Ctrl-C tells what goes on without the plugin. */
abstract class ClusterCommand implements Callable<Integer> {
    final Plugin plugin;
    final Host host;
    final Terminal terminal;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CLUSTER",
            converter = Resources.Name.class,
            description =
                    "The EtcdCluster. A command that changes nothing takes the only one of the namespace by default.")
    String clusterName = "";

    /** What the user must know if the command ends now. It is set before a write, whose answer may get lost. */
    String aftermath = "";

    ClusterCommand(Plugin plugin) {
        this.plugin = plugin;
        this.host = plugin.host;
        this.terminal = new Terminal(host);
    }

    /** Returns the exit code. */
    abstract int run(Kubectl kubectl, Doc cluster);

    boolean needsName() {
        return false;
    }

    @Override
    public final Integer call() {
        if (needsName() && clusterName.isEmpty()) {
            terminal.tell(
                    "error: name the cluster. To list them: " + plugin.kubectl().suggest("get", "etcd"));
            return ExitCode.USAGE;
        }
        try {
            var cluster = findCluster(plugin.kubectl());
            return run(plugin.kubectl().in(cluster.text("metadata.namespace")), cluster);
        } catch (Failure e) {
            terminal.tell("error: " + (e.isForbidden() ? "not permitted. " : "") + e.text());
            terminal.tell(aftermath);
            return ExitCode.SOFTWARE;
        } catch (Interruption e) {
            terminal.tell("\nInterrupted. " + Text.or(aftermath, "Nothing was changed."));
            return Interruption.EXIT_CODE;
        }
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

    final boolean printsJson() {
        return plugin.format == Plugin.Format.json;
    }

    final OperatorPresence findOperator(Kubectl kubectl) {
        return OperatorPresence.find(kubectl, plugin.operatorNamespace);
    }

    /** Prints the result in the chosen format. */
    final void print(Object json, List<String> text) {
        if (printsJson()) {
            terminal.printJson(json);
        } else {
            text.forEach(terminal::print);
        }
    }
}
