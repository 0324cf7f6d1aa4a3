package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Restores a snapshot, or a state of a continuous backup, in place. */
@Command(name = "restore", description = "Replace the data with a snapshot, or go back to a time.")
final class RestoreCommand extends ReplaceDataCommand {
    /** A command that is repeated within this time may find a newer snapshot, and still be an accident. */
    private static final Duration RECENT = Duration.ofHours(1);

    @Option(
            names = "--snapshot",
            paramLabel = "NAME",
            converter = SnapshotName.class,
            description = "The snapshot to restore. You need this option or --to.")
    String snapshot = "";

    @Option(
            names = "--backup",
            paramLabel = "BACKUP",
            converter = Resources.Name.class,
            description = "The EtcdBackup whose store has the snapshot.")
    String backup = "";

    @Option(
            names = "--to",
            paramLabel = "TARGET",
            converter = Target.class,
            description = "latest, or from a continuous backup a revision, or a time such as 2030-12-24T14:07:30Z.")
    Doc to = Doc.NONE;

    @Option(
            names = "--accept-unproven",
            description = "With --to: restore although a member's hash contradicts the changes.")
    boolean acceptUnproven;

    @Option(
            names = "--show-revision",
            description = "With --to: first read the store in a Job, and show the revision that you will get.")
    boolean showRevision;

    @Option(names = "--again", description = "Restore although the last restore did the same.")
    boolean again;

    RestoreCommand(Plugin plugin) {
        super(plugin, "restore");
    }

    /** Refuses an empty name too: that of an unset variable must not count as a missing option. */
    static final class SnapshotName implements CommandLine.ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (!Store.nameOf(text).matches("[\\w.-]+\\.db")) {
                throw new CommandLine.TypeConversionException(
                        "'" + text + "' is not the name of a snapshot: kubectl etcd snapshots lists them");
            }
            return Store.nameOf(text);
        }
    }

    /** Gives the field {@code spec.to}. A time needs its zone, because a guess could be wrong by hours. */
    static final class Target implements CommandLine.ITypeConverter<Doc> {
        @Override
        public Doc convert(String text) {
            if (text.equals("latest")) {
                return Doc.NONE.with("latest", true);
            }
            try {
                return text.matches("[1-9][0-9]*")
                        ? Doc.NONE.with("revision", Long.parseLong(text))
                        : Doc.NONE.with(
                                "time",
                                OffsetDateTime.parse(text.strip()
                                                .replaceFirst(" ?([-+]\\d\\d):?(\\d\\d)$", "$1:$2")
                                                .replace(' ', 'T'))
                                        .toInstant()
                                        .toString());
            } catch (DateTimeException | NumberFormatException _) {
                throw new CommandLine.TypeConversionException("'" + text
                        + "' is not latest, a revision, or a time with its zone, such as 2030-12-24T14:07:30Z");
            }
        }
    }

    /** The newest snapshot is no default, because the store may have later changes. */
    @Override
    Optional<String> findUsageError() {
        return snapshot.isEmpty() && !to.exists()
                ? Optional.of(
                        "name the state to restore: --to latest for the newest data in the store, or --snapshot NAME."
                                + " To list the snapshots: "
                                + plugin.kubectl().suggest("etcd", "snapshots", clusterName))
                : Optional.empty();
    }

    @Override
    boolean agreesWith(Doc spec, Doc cluster) {
        return (snapshot.isEmpty() || spec.is("snapshot", snapshot))
                && (backup.isEmpty() || spec.is("backup", backup))
                && describeTarget(spec.at("to")).equals(describeTarget(to));
    }

    /** Empty if there is none. */
    private static String describeTarget(Doc target) {
        if (target.has("time")) {
            return "the state at " + target.time("time");
        }
        if (target.has("revision")) {
            return "revision " + target.text("revision");
        }
        return target.is("latest", "true") ? "the latest state" : "";
    }

    @Override
    Proposal propose(Kubectl kubectl, Doc cluster, List<Doc> done) {
        if (showRevision && !to.exists()) {
            throw new Failure("--show-revision needs a target, such as --to latest. Nothing was changed.");
        }
        var last = done.stream().findFirst().filter(_ -> !isLost(cluster)).orElse(Doc.NONE);
        refuseRepeat(
                last,
                repeats(last, cluster)
                        && last.condition("Ready")
                                .time("lastTransitionTime")
                                .plus(RECENT)
                                .isAfter(host.now()));
        var stores = Store.find(kubectl, cluster, backup);
        if (to.exists()) {
            refuseRepeat(last, !to.has("latest") && agreesWith(last.at("spec"), cluster));
            return proposeTarget(kubectl, cluster, stores);
        }
        refuseRepeat(last, !last.has("spec.to") && last.is("spec.snapshot", snapshot));
        return proposeNamed(Store.single(stores));
    }

    private void refuseRepeat(Doc last, boolean repeated) {
        if (repeated && !again && !dryRun) {
            throw new Failure("the EtcdRestore " + last.name() + " has already restored "
                    + Text.or(describeTarget(last.at("spec.to")), last.text("spec.snapshot"))
                    + ", " + Text.age(last.time("metadata.creationTimestamp"), host.now())
                    + " ago. To restore once more, add --again. Nothing was changed.");
        }
    }

    /** The options that the operator gives the pod of this restore. */
    private List<String> describeRequest(Kubectl kubectl, Doc cluster, Store store) {
        var request = new ArrayList<String>();
        request.add("--own=" + cluster.text("metadata.uid") + "," + cluster.text("status.clusterId"));
        request.add("--to=" + (to.has("latest") ? "latest" : to.text("time") + to.text("revision")));
        request.add("--owner=" + kubectl.namespace() + "/" + store.backup().name());
        request.add("--max-version=" + cluster.text("spec.version").replaceFirst("^v", ""));
        if (!snapshot.isEmpty()) {
            request.add("--snapshot=" + snapshot);
        }
        return request;
    }

    /** Empty if the store cannot be listed. A target needs no listing, because the operator gives that state or changes nothing. */
    private String preview(Kubectl kubectl, Doc cluster, Store store) {
        terminal.tell("Reading the store of the EtcdBackup " + store.backup().name() + " ...");
        Doc choice;
        try {
            choice = store.read(kubectl, cluster, describeRequest(kubectl, cluster, store))
                    .at("choice");
        } catch (Failure e) {
            terminal.tell("warning: there is no preview: " + e.text());
            return "";
        }
        if (choice.has("reason") && !dryRun) {
            throw new Failure(Resources.describe(choice) + ". Nothing was changed.");
        }
        if (choice.has("reason") || choice.has("warning")) {
            terminal.tell("warning: "
                    + Text.or(choice.text("warning"), "this restore would be refused: " + Resources.describe(choice)));
        }
        return choice.has("revision")
                ? ": revision " + choice.text("revision") + ", from the snapshot " + choice.text("snapshot")
                : "";
    }

    /** The store of the continuous backup, unless {@code latest} may be in another one. The user decides between several. */
    private Store chooseStore(List<Store> stores) {
        var continuous =
                stores.stream().filter(any -> any.findContinuous().isPresent()).toList();
        if (continuous.size() != 1) { // the changes stay in the store when the continuous backup is turned off
            return Store.single(continuous.isEmpty() || to.has("latest") ? stores : continuous);
        }
        var store = continuous.getFirst();
        boolean current =
                store.findContinuous().orElseThrow().condition("Continuous").is("status", "True");
        boolean overtaken = !current
                && stores.stream().anyMatch(other -> other.findLastStored().isAfter(store.findLastStored()));
        return overtaken && to.has("latest") ? Store.single(stores) : store;
    }

    private Proposal proposeTarget(Kubectl kubectl, Doc cluster, List<Store> stores) {
        var store = chooseStore(stores);
        String name =
                Text.or(backup, store.findContinuous().orElse(store.backup()).name());
        var spec = Doc.NONE.with("backup", name).with("to", acceptUnproven ? to.with("acceptUnproven", true) : to);
        String after = store.findContinuous()
                .map(RestoreCommand::describeLastUpload)
                .orElse("the newest state in the store, which no continuous backup keeps up to date");
        String revision = showRevision ? preview(kubectl, cluster, store.through(name)) : "";
        return new Proposal(
                snapshot.isEmpty() ? spec : spec.with("snapshot", snapshot),
                describeTarget(to) + " in the store of " + name + revision,
                "all writes after " + (to.has("latest") ? after : describeTarget(to))
                        + ", also those during the restore");
    }

    private static String describeLastUpload(Doc backup) {
        var continuous = backup.condition("Continuous");
        return continuous.is("status", "True")
                ? "the last upload"
                : "the newest state in the store, which may be old, because the continuous backup does not work ("
                        + Text.or(continuous.text("reason"), "it has no report") + ")";
    }

    /** The operator checks the snapshot before it changes anything, so this needs no listing. */
    private Proposal proposeNamed(Store store) {
        String time =
                snapshot.replaceFirst("^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d).*", "$1-$2-$3T$4:$5:$6Z");
        String name = store.backup().name();
        return new Proposal(
                Doc.NONE.with("backup", name).with("snapshot", snapshot),
                "the snapshot " + snapshot + " in the store of " + name,
                "all writes since " + time + ", also those during the restore");
    }
}
