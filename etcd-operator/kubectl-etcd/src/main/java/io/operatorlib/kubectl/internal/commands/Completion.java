package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Interruption;
import io.operatorlib.kubectl.internal.io.Kubectl;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Answers {@code kubectl_complete-etcd}: a line for each candidate, and a last one that tells whether the shell may offer files. */
final class Completion {
    private static final String FILES = ":0";
    private static final String NO_FILES = ":4";

    private Completion() {}

    /** @param words the last one is being typed */
    static List<String> complete(Plugin plugin, CommandLine line, List<String> words) {
        var before = new ArrayList<>(words);
        String typed = before.isEmpty() ? "" : before.removeLast();
        if (before.contains("--")) {
            return List.of(FILES);
        }
        if (typed.startsWith("-") && typed.contains("=")) {
            before.add(typed.substring(0, typed.indexOf('=')));
            typed = typed.substring(typed.indexOf('=') + 1);
        }
        line.getCommandSpec().parser().collectErrors(true);
        line.getSubcommands()
                .values()
                .forEach(any -> any.getCommandSpec().parser().collectErrors(true));
        var parsed = line.parseArgs(before.toArray(String[]::new));
        plugin.readFlags(parsed);
        var level = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
        var command = level.commandSpec();
        var option = before.isEmpty() ? null : command.optionsMap().get(before.getLast());
        Stream<String> candidates;
        if (option != null && option.arity().min() > 0) {
            if (Set.of("--kubeconfig", "--cache-dir", "--file").contains(option.longestName())) {
                return List.of(FILES);
            }
            candidates = findValues(
                    plugin.kubectl(),
                    option.longestName().equals("--context") ? "CONTEXT" : option.paramLabel(),
                    level);
        } else if (typed.startsWith("-")) {
            candidates = command.options().stream().map(OptionSpec::longestName);
        } else if (parsed.hasSubcommand()) {
            candidates = command.positionalParameters().stream()
                    .filter(next ->
                            next.index().contains(level.matchedPositionals().size()))
                    .flatMap(next -> findValues(plugin.kubectl(), next.paramLabel(), level));
        } else {
            candidates = command.subcommands().keySet().stream();
        }
        String start = typed;
        return Stream.concat(candidates.filter(any -> any.startsWith(start)), Stream.of(NO_FILES))
                .toList();
    }

    private static Stream<String> findValues(Kubectl kubectl, String label, CommandLine.ParseResult parsed) {
        String cluster = parsed.matchedPositionalValue(0, "");
        try {
            return switch (label) {
                case "FORMAT" -> Stream.of(Plugin.Format.values()).map(Enum::name);
                case "CONTEXT" ->
                    kubectl.run("config", "get-contexts", "--output=name").lines();
                case "NAMESPACE" -> kubectl.list("namespaces").stream().map(Doc::name);
                case "CLUSTER" -> kubectl.list(Resources.CLUSTERS).stream().map(Doc::name);
                case "STATEFULSET" -> kubectl.list("statefulsets").stream().map(Doc::name);
                case "MEMBER" ->
                    kubectl.get(Resources.CLUSTERS, cluster).list("status.members").stream()
                            .map(member -> member.text("name"));
                case "BACKUP", "RESTORE" ->
                    kubectl.list(label.equals("BACKUP") ? Resources.BACKUPS : Resources.RESTORES).stream()
                            .filter(any -> cluster.isEmpty() || any.is("spec.cluster", cluster))
                            .map(Doc::name);
                default -> Stream.empty();
            };
        } catch (Failure | Interruption _) {
            return Stream.empty(); // an error would garble the line that the user is typing
        }
    }
}
