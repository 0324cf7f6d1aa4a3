package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists what is in the stores, which may differ from what any status remembers. */
@Command(name = "snapshots", description = "List the snapshots, their keys, and the periods that can be restored.")
final class SnapshotsCommand extends ClusterCommand {
    @Option(
            names = "--backup",
            paramLabel = "BACKUP",
            converter = Resources.Name.class,
            description = "Read only the store of this EtcdBackup.")
    String backup = "";

    SnapshotsCommand(Plugin plugin) {
        super(plugin);
    }

    @Override
    int run(Kubectl kubectl, Doc cluster) {
        var stores = Store.find(kubectl, cluster, backup);
        var listing = Store.list(kubectl, cluster, stores);
        var backups = stores.stream().flatMap(store -> store.backups().stream()).toList();
        var uploaders = backups.stream()
                .filter(any -> any.is("spec.schedule.continuous", "true"))
                .map(any -> any.at("status.continuous").only("lagSeconds").with("backup", any.name()))
                .toList();
        var keys = summarizeKeys(listing.snapshots(), backups);

        var lines = new ArrayList<>(
                listing.snapshots().isEmpty()
                        ? List.of("There is no snapshot of " + cluster.name() + ".")
                        : Store.tabulate(listing.snapshots(), host.now()));
        lines.addAll(tabulate(
                listing.periods(),
                List.of("RESTORABLE FROM", "UNTIL", "REVISIONS", "CLUSTER ID", "BACKUP"),
                any -> List.of(
                        any.text("from"),
                        any.text("until"),
                        any.text("fromRevision") + "-" + any.text("toRevision"),
                        any.text("clusterId"),
                        any.text("backup"))));
        lines.addAll(tabulate(
                uploaders,
                List.of("CONTINUOUS BACKUP", "LAST REPORTED LAG"),
                any -> List.of(any.text("backup"), any.has("lagSeconds") ? any.text("lagSeconds") + "s" : "unknown")));
        lines.addAll(tabulate(
                keys,
                List.of("KEY", "OPENS", "STATE"),
                any -> List.of(
                        any.text("key"),
                        any.text("snapshots") + " of " + listing.snapshots().size(),
                        any.text("state"))));
        print(
                Doc.NONE
                        .with("snapshots", listing.snapshots())
                        .with("periods", listing.periods())
                        .with("continuous", uploaders)
                        .with("keys", keys)
                        .with("warnings", listing.warnings()),
                lines);
        return 0;
    }

    /** Each public key, with the number of snapshots that it opens, and what the last backups have found of it. */
    private static List<Doc> summarizeKeys(List<Doc> snapshots, List<Doc> backups) {
        var opened =
                snapshots.stream().flatMap(any -> any.texts("keys").stream()).toList();
        var states = new TreeMap<String, String>();
        opened.forEach(key -> states.put(key, ""));
        // the status of a single backup is as old as its snapshot
        var scheduled = backups.stream().filter(any -> any.has("spec.schedule")).toList();
        for (String state : List.of("needed", "missing")) {
            scheduled.forEach(
                    any -> any.texts("status.encryption." + state + "Keys").forEach(key -> states.put(key, state)));
        }
        return states.entrySet().stream()
                .map(entry -> Doc.NONE
                        .with("key", entry.getKey())
                        .with("snapshots", Collections.frequency(opened, entry.getKey()))
                        .with("state", entry.getValue()))
                .toList();
    }

    /** A table after an empty line; nothing if there are no items. */
    private static List<String> tabulate(List<Doc> items, List<String> header, Function<Doc, List<String>> row) {
        var table = Text.table(
                Stream.concat(Stream.of(header), items.stream().map(row)).toList());
        return items.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(""), table.stream()).toList();
    }
}
