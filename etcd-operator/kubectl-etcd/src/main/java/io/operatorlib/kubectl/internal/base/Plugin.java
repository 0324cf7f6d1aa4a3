package io.operatorlib.kubectl.internal.base;

import io.operatorlib.kubectl.internal.io.Host;
import io.operatorlib.kubectl.internal.io.Kubectl;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** What all commands share: the global options and the host. */
@Command(
        name = "kubectl etcd",
        description = "Shows and repairs the clusters of the etcd operator.",
        synopsisSubcommandLabel = "COMMAND")
public final class Plugin {
    /** They are passed on as they are. A token is not among them: it would show in the list of processes. */
    public static final List<String> KUBECTL_FLAGS = List.of(
            "--context",
            "--kubeconfig",
            "--cluster",
            "--user",
            "--as",
            "--as-group",
            "--request-timeout",
            "--cache-dir");

    public enum Format {
        text,
        json
    }

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            scope = ScopeType.INHERIT,
            converter = Resources.Name.class,
            description = "Default: that of the context.")
    String namespace = "";

    @Option(
            names = "--operator-namespace",
            paramLabel = "NAMESPACE",
            scope = ScopeType.INHERIT,
            converter = Resources.Name.class,
            description = "Where the operator runs, if you may not list all Leases. Default: etcd-operator.")
    String operatorNamespace = "etcd-operator";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            description = "text or json.")
    public Format format = Format.text;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    boolean help;

    @Option(names = "--version", versionHelp = true, description = "Show the version of the plugin.")
    boolean version;

    public final Host host;
    private final List<String> flags = new ArrayList<>();

    public Plugin(Host host) {
        this.host = host;
    }

    public static String describeVersion() {
        return "kubectl-etcd "
                + Objects.requireNonNullElse(Plugin.class.getPackage().getImplementationVersion(), "(not packaged)");
    }

    public void readFlags(CommandLine.ParseResult parsed) {
        for (var level = parsed; level != null; level = level.subcommand()) {
            for (String flag : KUBECTL_FLAGS) {
                for (String value : level.matchedOptionValue(flag, new String[0])) {
                    flags.add(flag + "=" + value);
                }
            }
        }
    }

    public Kubectl kubectl() {
        return new Kubectl(host, flags, namespace);
    }
}
