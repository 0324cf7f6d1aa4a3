package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.base.TemporaryJob;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Terminal;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A bucket or volume with snapshots of a cluster.
 *
 * @param backups the EtcdBackups that write to it; the first one stands for all
 */
record Store(List<Doc> backups) {
    /** On a copy of an EtcdBackup: the name of the original. */
    static final String COPY_OF = Resources.GROUP + "/copy-of";

    /** On an EtcdBackup: the encryption that applies if its spec omits it. */
    static final String KEPT_ENCRYPTION = Resources.GROUP + "/kept-encryption";

    private static final String CONTAINER = "snapshot";

    /** A listing reads one small manifest for each snapshot. */
    private static final Duration LONGEST_LISTING = Duration.ofMinutes(10);

    /** The options of {@code snapshot save} that {@code snapshot list} takes too. */
    private static final Pattern OF_LIST =
            Pattern.compile("--(cluster|target|keys|store-.*|s3-.*|proxy|no-proxy|workload-identity)(=.*)?");

    /** @param snapshots the newest first */
    record Listing(List<Doc> snapshots, List<Doc> periods, List<String> warnings) {}

    /** @param chosen the name of an EtcdBackup; empty for all */
    static List<Store> find(Kubectl kubectl, Doc cluster, String chosen) {
        var all = Resources.listFor(kubectl, Resources.BACKUPS, cluster);
        if (all.isEmpty()) {
            throw new Failure("no EtcdBackup names the cluster " + cluster.name()
                    + ", so no store is known: create one with spec.store or spec.volume");
        }
        var stores = all.stream()
                .sorted(Comparator.comparing((Doc any) -> !any.name().equals(chosen))
                        .thenComparing(any -> !originalOf(any).isEmpty())
                        // it reads plain snapshots too, and its copy stores nothing in plain text
                        .thenComparing(any -> !isEncrypted(any))
                        .thenComparing(any -> !any.has("spec.schedule")))
                .collect(Collectors.groupingBy(
                        any -> any.at("spec").only("store", "volume"), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Store::new)
                .filter(store -> chosen.isEmpty()
                        ? !store.isSuperseded(all)
                        : store.backup().name().equals(chosen))
                .toList();
        if (stores.isEmpty()) {
            throw new Failure(cluster.name() + " has no EtcdBackup " + chosen + ". It has: " + Resources.names(all));
        }
        return stores;
    }

    private static boolean isEncrypted(Doc backup) {
        return backup.has("spec.encryption")
                || Doc.parse(backup.at("metadata.annotations")
                                .field(KEPT_ENCRYPTION)
                                .text())
                        .has("secret");
    }

    /** Only a copy still has these settings: its original was edited. */
    private boolean isSuperseded(List<Doc> all) {
        return all.stream().anyMatch(any -> any.name().equals(originalOf(backup())));
    }

    static Store single(List<Store> stores) {
        if (stores.size() > 1) {
            throw new Failure("the cluster has several stores. Name one with --backup: "
                    + Resources.names(stores.stream().map(Store::backup).toList()));
        }
        return stores.get(0);
    }

    /** The same store, read only with the credentials and keys of one backup. */
    Store through(String name) {
        return new Store(backups.stream().filter(any -> any.name().equals(name)).toList());
    }

    Doc backup() {
        return backups.get(0);
    }

    Optional<Doc> findContinuous() {
        return backups.stream()
                .filter(any -> any.is("spec.schedule.continuous", "true"))
                .findFirst();
    }

    /** The time of the newest state that its backups report; the epoch if it is unknown. */
    Instant findLastStored() {
        return Collections.max(
                backups.stream().map(StatusCommand::findLastStored).toList());
    }

    /** The EtcdBackups of one store may have different Secrets. The one that took the snapshot comes first. */
    private Doc findKeyHolder(Doc snapshot) {
        return backups.stream()
                .filter(any -> !snapshot.has("keys")
                        || !Collections.disjoint(any.texts("status.encryption.keys"), snapshot.texts("keys")))
                .min(Comparator.comparing(any -> !any.name().equals(findOwner(snapshot))))
                .orElse(backup());
    }

    /** The name of the EtcdBackup that took a snapshot, which may no longer exist; empty if none did. */
    private static String findOwner(Doc snapshot) {
        var parts = snapshot.text("owner").split("/", -1);
        return parts.length > 1 ? parts[1] : "";
    }

    /** Runs {@code snapshot list} in pods like those of the backups, which have the credentials, the volume and the network. */
    static Listing list(Kubectl kubectl, Doc cluster, List<Store> stores) {
        var snapshots = new ArrayList<Doc>();
        var periods = new ArrayList<Doc>();
        var warnings = new ArrayList<String>();
        var terminal = new Terminal(kubectl.host());
        for (var store : stores) {
            terminal.tell("Reading the store of the EtcdBackup "
                    + store.backup().name() + (stores.size() > 1 ? " (--backup chooses one)" : "") + " ...");
            var result = store.read(kubectl, cluster, List.of());
            result.list("snapshots")
                    .forEach(snapshot -> snapshots.add(withNames(snapshot, store.findKeyHolder(snapshot))));
            result.list("periods")
                    .forEach(period -> periods.add(period.with(
                            "backup",
                            store.findContinuous().orElse(store.backup()).name())));
            if (result.has("warning")) {
                warnings.add(result.text("warning"));
                terminal.tell("warning: " + result.text("warning"));
            }
        }
        snapshots.sort(
                Comparator.comparing((Doc snapshot) -> snapshot.time("takenAt")).reversed());
        return new Listing(snapshots, periods, warnings);
    }

    /** @param request the options of a restore, whose choice the result then has */
    Doc read(Kubectl kubectl, Doc cluster, List<String> request) {
        var result = run(kubectl, cluster, toListing(findTemplate(kubectl), request));
        if (!result.has("snapshots")) {
            throw new Failure("the store of " + backup().name() + " cannot be read: " + Resources.describe(result));
        }
        return result;
    }

    private static Doc run(Kubectl kubectl, Doc cluster, Doc template) {
        try (var job = new TemporaryJob(kubectl, cluster, "list")) {
            var pod = job.run(template, CONTAINER, "terminated", LONGEST_LISTING);
            var result = Doc.parse(
                    pod.find("status.containerStatuses", "name", CONTAINER).text("state.terminated.message"));
            if (!result.exists()) { // a long result is only in the log
                String log = kubectl.run("logs", pod.name(), "--container=" + CONTAINER);
                result = log.lines()
                        .map(Doc::parse)
                        .filter(line -> line.has("snapshots") || line.has("reason"))
                        .findFirst()
                        .orElseThrow(() -> new Failure("the listing has ended without a result:\n" + log));
            }
            return result;
        }
    }

    private Doc findTemplate(Kubectl kubectl) {
        var templates = new HashMap<String, Doc>();
        Stream.concat(
                        kubectl.list("jobs", "--selector=app=etcd-backup").stream(),
                        kubectl.list("cronjobs", "--selector=app=etcd-backup").stream()
                                .map(any -> any.at("spec.jobTemplate")))
                .forEach(job -> templates.put(
                        job.at("metadata.annotations")
                                .field(Resources.GROUP + "/backup-uid")
                                .text(),
                        job.at("spec.template")));
        return backups.stream()
                .flatMap(any -> Stream.ofNullable(templates.get(any.text("metadata.uid"))))
                .findFirst()
                .orElseThrow(() -> new Failure("the EtcdBackup " + backup().name()
                        + " has no Job or CronJob that shows how to reach its store. Take a backup first. For its last snapshot: "
                        + kubectl.suggest("describe", "etcdbackup", backup().name())));
    }

    /** Without etcd's credentials: their Secrets may be what was lost. */
    private static Doc toListing(Doc template, List<String> request) {
        var arguments = new ArrayList<>(List.of("snapshot", "list"));
        var program = template.find("spec.containers", "name", CONTAINER);
        boolean kept = false;
        for (String argument : program.texts("args")) {
            kept = argument.startsWith("--") ? OF_LIST.matcher(argument).matches() : kept;
            if (kept) {
                arguments.add(argument);
            }
        }
        arguments.addAll(request);
        var listing = program.with("args", arguments)
                .with(
                        "env",
                        program.list("env").stream()
                                .filter(any -> !any.text("name").startsWith("ETCDCTL_"))
                                .toList());
        var volumes = template.list("spec.volumes").stream()
                .map(any -> any.is("name", "etcd-client-tls") ? any.only("name").with("emptyDir", Map.of()) : any)
                .toList();
        return template.with("spec", template.at("spec").without("schedulingGates"))
                .with("spec.volumes", volumes)
                .with(
                        "spec.containers",
                        template.list("spec.containers").stream()
                                .map(any -> any.equals(program) ? listing : any)
                                .toList());
    }

    /** The name of a snapshot lacks the endings of compression and encryption that its file has. */
    static String nameOf(String file) {
        return file.replaceFirst("(\\.gz)?(\\.age)?$", "");
    }

    static Doc withNames(Doc snapshot, Doc backup) {
        String key = snapshot.text("key");
        return snapshot.with("name", nameOf(key.substring(key.lastIndexOf('/') + 1)))
                .with("backup", backup.name());
    }

    static String describe(Doc snapshot, Instant now) {
        return snapshot.text("name") + " (" + Text.age(snapshot.time("takenAt"), now) + " old, revision "
                + snapshot.text("revision") + ", " + Text.size(snapshot.number("sizeBytes"))
                + (snapshot.is("verified", "true") ? ", verified)" : ", NOT verified)");
    }

    static List<String> tabulate(List<Doc> snapshots, Instant now) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("SNAPSHOT", "AGE", "REVISION", "SIZE", "VERIFIED", "CLUSTER ID", "BACKUP"));
        snapshots.forEach(any -> rows.add(List.of(
                any.text("name"),
                Text.age(any.time("takenAt"), now),
                any.text("revision"),
                Text.size(any.number("sizeBytes")),
                any.is("verified", "true") ? "yes" : "no",
                any.text("clusterId"),
                Text.or(findOwner(any), any.text("backup")))));
        return Text.table(rows);
    }

    /** Empty unless the command {@code backup} has created it. */
    static String originalOf(Doc backup) {
        return backup.at("metadata.annotations").field(COPY_OF).text();
    }
}
