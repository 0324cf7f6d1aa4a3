package io.operatorlib.kubectl.internal.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.io.Doc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import testsupport.Checkout;

/**
 * A command that a user copies from the screen. The plugin runs its own commands. A model of kubectl runs the others on the objects of
 * the {@link FakeHost}, and takes the names of resources and of fields from the shipped CRDs.
 *
 * @param words those after {@code kubectl}
 */
public record PrintedCommand(FakeHost host, List<String> words) {
    /** What a shell passes on unchanged, but for the quotes. */
    private static final String WORD = "'[^']*'|[-\\w=,./:]+";

    private static final List<Doc> CRDS = Stream.of("etcdclusters", "etcdbackups", "etcdrestores")
            .map(PrintedCommand::readCrd)
            .toList();

    /** The flags that kubectl has for a verb, as far as advice uses them. Those with {@code =} take a value. */
    private static final Map<String, String> FLAGS = Map.of(
            "get", "-n= -A -l= -o= --watch",
            "describe", "-n=",
            "edit", "-n=",
            "delete", "-n= -l=",
            "logs", "-n= --previous --tail=",
            "patch", "-n= --type= -p=");

    /** The first command after a label, up to the end of its line. */
    public static PrintedCommand find(FakeHost host, String screen, String label) {
        var commands = findChain(host, screen, label);
        assertThat(commands).hasSize(1);
        return commands.get(0);
    }

    /** The same for a line that may join several commands with {@code &&}. */
    public static List<PrintedCommand> findChain(FakeHost host, String screen, String label) {
        var line =
                Pattern.compile(Pattern.quote(label) + "(?s:.*?)kubectl (.*)").matcher(screen);
        assertThat(line.find())
                .as("a command after '%s' in:%n%s", label, screen)
                .isTrue();
        return Stream.of(line.group(1).split(" && kubectl ", -1))
                .map(command -> new PrintedCommand(host, splitWords(command)))
                .toList();
    }

    private static List<String> splitWords(String command) {
        assertThat(command).matches("((" + WORD + ")( |$))+");
        return Pattern.compile(WORD)
                .matcher(command)
                .results()
                .map(word -> word.group().replace("'", ""))
                .toList();
    }

    /** Returns the screen. */
    public String runPlugin(int exitCode) {
        assertThat(words).startsWith("etcd").containsSequence("-n", "shop");
        return host.expect(exitCode, words.subList(1, words.size()));
    }

    /** Returns the keys of the objects that the command has shown or changed. */
    public List<String> runKubectl(String verb) {
        assertThat(words).startsWith(verb);
        var parsed = parse(verb);
        var names = new ArrayList<>(List.of(parsed.matchedPositionalValue(0, new String[0])));
        String resources = verb.equals("logs") ? "pods" : names.remove(0);
        var keys = Stream.of(resources.split(","))
                .flatMap(resource -> host.keys(findPlural(resource)).stream())
                .filter(key -> names.isEmpty() || names.contains(host.get(key).name()))
                .filter(key -> key.startsWith("nodes/") || isSelected(host.get(key), parsed))
                .toList();
        if (verb.equals("delete")) {
            keys.forEach(host.objects::remove);
        } else if (verb.equals("patch")) {
            assertThat(parsed.matchedOptionValue("--type", "strategic")).isEqualTo("merge");
            var schema = findCrd(resources).find("versions", "name", "v1").at("schema.openAPIV3Schema");
            var patch = Doc.parse(parsed.matchedOptionValue("-p", ""));
            keys.forEach(key -> host.objects.put(key, merge(host.get(key), patch, schema)));
        }
        return keys;
    }

    private CommandLine.ParseResult parse(String verb) {
        var command = CommandSpec.create()
                .addPositional(PositionalParamSpec.builder()
                        .index("0..*")
                        .type(String[].class)
                        .build());
        Stream.of(FLAGS.getOrDefault(verb, "").split(" "))
                .map(flag -> OptionSpec.builder(flag.replace("=", ""))
                        .type(flag.endsWith("=") ? String.class : boolean.class))
                .forEach(option -> command.addOption(option.build()));
        return new CommandLine(command).parseArgs(words.stream().skip(1).toArray(String[]::new));
    }

    private static boolean isSelected(Doc object, CommandLine.ParseResult parsed) {
        String[] label = parsed.matchedOptionValue("-l", "").split("=", 2);
        return (parsed.hasMatchedOption("-A")
                        || object.is("metadata.namespace", parsed.matchedOptionValue("-n", "default")))
                && (!parsed.hasMatchedOption("-l") || object.is("metadata.labels." + label[0], label[1]));
    }

    private static Doc merge(Doc object, Doc patch, Doc schema) {
        if (!schema.is("type", "object")) {
            return patch;
        }
        var merged = object;
        for (String name : patch.fields().keySet()) {
            assertThat(schema.at("properties").fields().keySet()).contains(name);
            merged = patch.has(name)
                    ? merged.with(name, merge(object.at(name), patch.at(name), schema.at("properties." + name)))
                    : merged.without(name);
        }
        return merged;
    }

    private static String findPlural(String resource) {
        if (resource.equals("pvc")) {
            return "persistentvolumeclaims";
        }
        return List.of("pods", "nodes", "deployments").contains(resource)
                ? resource
                : findCrd(resource).text("names.plural");
    }

    private static Doc findCrd(String resource) {
        return CRDS.stream()
                .filter(crd -> crd.is("names.plural", resource)
                        || crd.is("names.singular", resource)
                        || crd.texts("names.shortNames").contains(resource))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no CRD has the name " + resource));
    }

    private static Doc readCrd(String plural) {
        try {
            Object crd = new Yaml()
                    .load(Files.readString(Checkout.file("etcd-operator/deploy/chart/crds/" + plural + ".yaml")));
            return Doc.of(crd).at("spec");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
