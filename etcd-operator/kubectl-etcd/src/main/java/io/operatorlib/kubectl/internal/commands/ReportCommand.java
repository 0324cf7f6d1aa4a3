package io.operatorlib.kubectl.internal.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.operatorlib.kubectl.internal.base.OperatorPresence;
import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes an archive for a bug report. What cannot be read is named in it, and stops nothing else. */
@Command(name = "report", description = "Write a ZIP archive for a bug report, without secrets.")
final class ReportCommand extends ClusterCommand {
    /** Keeps the archive small enough for an attachment. */
    private static final int LOG_LINES = 2_000;

    /** The fields whose texts name Secrets. */
    private static final Pattern SECRET_FIELD = Pattern.compile("(?i).*secret(s|name|ref|keyref)?");

    @Option(names = "--file", paramLabel = "FILE", description = "Default: CLUSTER-report-TIME.zip.")
    String file = "";

    @Option(names = "--no-logs", description = "Leave out the logs.")
    boolean noLogs;

    private final Redactor redactor = new Redactor();
    private final Map<String, Doc> objects = new TreeMap<>();
    private final Map<String, String> texts = new TreeMap<>();
    private final List<String> omitted = new ArrayList<>();

    ReportCommand(Plugin plugin) {
        super(plugin);
    }

    @Override
    int run(Kubectl kubectl, Doc cluster) {
        var target = Path.of(Text.or(file, Resources.newName(cluster, "report", host.now()) + ".zip"))
                .toAbsolutePath();
        if (Files.exists(target)) {
            throw new Failure(target + " exists: name another file with --file");
        }
        var operator = findOperator(kubectl);
        var pods = collectObjects(kubectl, cluster);
        var secrets = new TreeSet<>(Set.of(
                cluster.name() + "-ca",
                cluster.name() + "-client",
                cluster.name() + "-operator-user",
                cluster.name() + "-token-key"));
        objects.values().forEach(any -> findSecrets(any, false, secrets));
        boolean withLogs = learnSecrets(kubectl, secrets) && !noLogs;
        pods.addAll(
                collect("operator-pods", () -> kubectl.in(operator.namespace()).list("pods", OperatorPresence.PODS)));
        objects.replaceAll((_, value) -> redactor.blank(value));
        objects.put("status", StatusCommand.collect(kubectl, cluster, operator));
        collectText("versions.txt", () -> Plugin.describeVersion() + "\n" + kubectl.run("version"));
        if (withLogs) {
            pods.forEach(pod -> collectLogs(kubectl.in(pod.text("metadata.namespace")), pod));
        }
        texts.put("omitted.txt", String.join("\n", omitted));
        texts.replaceAll((_, text) -> redactor.scrub(text)
                .lines()
                .map(line -> Text.clean(line) + "\n")
                .collect(Collectors.joining()));
        objects.forEach(
                (name, value) -> texts.put(name + ".yaml", redactor.scrub(value).toYaml()));
        write(target);
        omitted.forEach(what -> terminal.tell("warning: left out " + what));
        print(Doc.NONE.with("file", target.toString()).with("omitted", omitted), List.of("Wrote " + target));
        return 0;
    }

    /** Returns the pods among them. */
    private List<Doc> collectObjects(Kubectl kubectl, Doc cluster) {
        String own = "--selector=etcd_cluster=" + cluster.name();
        collect("etcdcluster", () -> List.of(cluster));
        collect("etcdrestores", () -> Resources.listFor(kubectl, Resources.RESTORES, cluster));
        var backups = collect("etcdbackups", () -> Resources.listFor(kubectl, Resources.BACKUPS, cluster)).stream()
                .map(Doc::name)
                .toList();
        for (String resource : List.of("persistentvolumeclaims", "services", "poddisruptionbudgets", "configmaps")) {
            // the ConfigMap has copies of the pod settings as text
            collect(
                    resource,
                    () -> kubectl.list(resource, own).stream()
                            .map(any -> any.without("data", "binaryData"))
                            .toList());
        }
        Function<String, List<Doc>> ofBackups =
                resource -> kubectl.list(resource, "--selector=app=etcd-backup").stream()
                        .filter(any -> backups.contains(any.at("metadata.annotations")
                                .field(Resources.GROUP + "/backup")
                                .text()))
                        .toList();
        collect("backup-jobs", () -> ofBackups.apply("jobs"));
        var pods = new ArrayList<>(collect("pods", () -> kubectl.list("pods", own)));
        pods.addAll(collect("backup-pods", () -> ofBackups.apply("pods")));
        var uids = objects.values().stream()
                .flatMap(any -> any.items().stream())
                .map(any -> any.text("metadata.uid"))
                .collect(Collectors.toSet());
        collect(
                "events",
                () -> kubectl.list("events").stream()
                        .filter(any -> uids.contains(any.text("involvedObject.uid")))
                        .toList());
        return pods;
    }

    private List<Doc> collect(String name, Supplier<List<Doc>> read) {
        try {
            var found = read.get();
            objects.put(name, Doc.of(found));
            return found;
        } catch (Failure e) {
            omitted.add(name + ": " + e.text());
            return List.of();
        }
    }

    private void collectText(String name, Supplier<String> read) {
        try {
            texts.put(name, read.get());
        } catch (Failure e) {
            omitted.add(name + ": " + e.text());
        }
    }

    /** Nothing is known of what sidecars log, so theirs stay out. */
    private void collectLogs(Kubectl kubectl, Doc pod) {
        Stream.concat(pod.list("status.initContainerStatuses").stream(), pod.list("status.containerStatuses").stream())
                .filter(container -> Redactor.OWN_CONTAINERS.contains(container.text("name")))
                .forEach(container -> {
                    String name = container.text("name");
                    String path = "logs/" + pod.name() + "/" + name;
                    collectText(
                            path + ".log",
                            () -> kubectl.run("logs", pod.name(), "--container=" + name, "--tail=" + LOG_LINES));
                    if (container.number("restartCount") > 0) {
                        collectText(
                                path + ".previous.log",
                                () -> kubectl.run(
                                        "logs",
                                        pod.name(),
                                        "--container=" + name,
                                        "--tail=" + LOG_LINES,
                                        "--previous"));
                    }
                });
    }

    private static void findSecrets(Doc value, boolean namesSecret, Set<String> names) {
        if (namesSecret && Resources.isName(value.text())) {
            names.add(value.text());
        }
        value.items().forEach(item -> findSecrets(item, namesSecret, names));
        value.without("metadata", "annotations", "labels", "key", "items", "defaultMode", "optional")
                .fields()
                .forEach((name, field) -> findSecrets(
                        field, namesSecret || SECRET_FIELD.matcher(name).matches(), names));
    }

    private boolean learnSecrets(Kubectl kubectl, Set<String> names) {
        try {
            names.forEach(name -> redactor.learnSecret(kubectl.get("secrets", name)));
            return true;
        } catch (Failure e) {
            omitted.add("the logs, which cannot be searched for the values of Secrets: " + e.text());
            return false;
        }
    }

    /** The file appears whole, or not at all. */
    private void write(Path target) {
        try {
            var partial = Files.createTempFile(Objects.requireNonNull(target.getParent()), ".report-", "");
            try {
                try (var zip = new ZipOutputStream(Files.newOutputStream(partial))) {
                    for (var entry : texts.entrySet()) {
                        zip.putNextEntry(new ZipEntry("report/" + entry.getKey()));
                        zip.write(entry.getValue().getBytes(UTF_8));
                    }
                }
                Files.move(partial, target);
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw new Failure(target + " cannot be written (" + e + "): name another file with --file");
        }
    }
}
