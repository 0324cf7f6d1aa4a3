package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.io.Host;
import io.operatorlib.kubectl.internal.io.LocalHost;
import io.operatorlib.kubectl.internal.io.Terminal;
import io.operatorlib.kubectl.internal.migration.MigrateCommand;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.OptionSpec;

/** The entry point of {@code kubectl etcd}. */
public final class KubectlEtcd {
    private KubectlEtcd() {}

    public static void main(String[] arguments) {
        int exitCode;
        try (var host = new LocalHost()) {
            exitCode = run(host, List.of(arguments));
        }
        System.exit(exitCode);
    }

    static int run(Host host, List<String> arguments) {
        var plugin = new Plugin(host);
        var terminal = new Terminal(host);
        int dashes = arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
        var passedOn = arguments.stream().skip(dashes + 1L).toList();
        var line = buildCommandLine(plugin, passedOn);
        if (arguments.isEmpty()) {
            line.usage(host.err());
            return ExitCode.USAGE;
        }
        if (arguments.get(0).equals("__complete")) {
            Completion.complete(plugin, line, arguments.subList(1, arguments.size()))
                    .forEach(terminal::print);
            return 0;
        }
        return line.setParameterExceptionHandler((wrong, _) -> {
                    terminal.tell("error: " + wrong.getMessage() + "\nSee "
                            + wrong.getCommandLine().getCommandSpec().qualifiedName() + " --help");
                    return ExitCode.USAGE;
                })
                .setExecutionStrategy(parsed -> {
                    if (!passedOn.isEmpty()
                            && !(parsed.hasSubcommand()
                                    && parsed.subcommand().commandSpec().name().equals("ctl"))) {
                        throw new CommandLine.ParameterException(line, "only ctl takes arguments after --");
                    }
                    plugin.readFlags(parsed);
                    return new CommandLine.RunLast().execute(parsed);
                })
                .execute(arguments.subList(0, dashes).toArray(String[]::new));
    }

    private static CommandLine buildCommandLine(Plugin plugin, List<String> passedOn) {
        var line = new CommandLine(plugin)
                .addSubcommand(new StatusCommand(plugin))
                .addSubcommand(new BackupCommand(plugin))
                .addSubcommand(new SnapshotsCommand(plugin))
                .addSubcommand(new RestoreCommand(plugin))
                .addSubcommand(new UndoCommand(plugin))
                .addSubcommand(new RecoverCommand(plugin))
                .addSubcommand(new RequestCommand.Restart(plugin))
                .addSubcommand(new RequestCommand.Defragment(plugin))
                .addSubcommand(new RequestCommand.MoveLeader(plugin))
                .addSubcommand(new RequestCommand.Replace(plugin))
                .addSubcommand(new MigrateCommand(plugin))
                .addSubcommand(new CtlCommand(plugin, passedOn))
                .addSubcommand(new ReportCommand(plugin));
        line.getCommandSpec().version(Plugin.describeVersion());
        Stream.concat(Stream.of(line), line.getSubcommands().values().stream())
                .map(CommandLine::getCommandSpec)
                .forEach(command -> {
                    command.usageMessage().abbreviateSynopsis(true).sortOptions(false);
                    Plugin.KUBECTL_FLAGS.forEach(flag -> command.addOption(OptionSpec.builder(flag)
                            .type(String[].class)
                            .arity("1")
                            .paramLabel("VALUE")
                            .description("As for kubectl.")
                            .build()));
                });
        return line.setExpandAtFiles(false)
                .setOverwrittenOptionsAllowed(true)
                .setOut(plugin.host.out())
                .setErr(plugin.host.err());
    }
}
