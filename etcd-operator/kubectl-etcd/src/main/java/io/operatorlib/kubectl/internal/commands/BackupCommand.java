package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Backups;
import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.base.Wait;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Takes a snapshot with a copy of an EtcdBackup that has no schedule. A Job of the schedule itself would count for its retention, so
 * a snapshot of damaged data could push out the last good one.
 */
@Command(name = "backup", description = "Take a snapshot now, and wait until it is verified.")
final class BackupCommand extends ChangeCommand {
    @Option(
            names = "--backup",
            paramLabel = "BACKUP",
            converter = Resources.Name.class,
            description = "The EtcdBackup whose settings to use, if the cluster has several stores.")
    String backup = "";

    BackupCommand(Plugin plugin) {
        super(plugin);
    }

    @Override
    int run(Kubectl kubectl, Doc cluster) {
        var store = Store.single(Store.find(kubectl, cluster, backup));
        var original = store.backup();
        var annotations = original.at("metadata.annotations").only(Store.KEPT_ENCRYPTION);
        var manifest = Resources.manifest(
                "EtcdBackup",
                cluster,
                Resources.newName(cluster, "manual", host.now()),
                original.at("spec").without("schedule"));
        if (dryRun) {
            return printManifest(
                    annotations.fields().isEmpty() ? manifest : manifest.with("metadata.annotations", annotations));
        }
        requireOperator(kubectl);
        var written = submit(
                () -> kubectl.create(
                        manifest.with("metadata.annotations", annotations.withField(Store.COPY_OF, original.name()))),
                "The backup goes on.\n  Follow it: " + kubectl.suggest("get", "etcdbackup", manifest.name(), "--watch")
                        + "\n  Cancel it: " + kubectl.suggest("delete", "etcdbackup", manifest.name()));
        terminal.tell("Created the EtcdBackup " + written.name() + " with the settings of " + original.name() + ".");
        var wait = new Wait(host, timeout);
        var stored = await(kubectl, wait, Resources.BACKUPS, written, current -> {
            var ready = current.condition("Ready");
            if (Backups.hasFailed(current, wait)) {
                throw giveUp(kubectl, written, Resources.describe(ready));
            }
            wait.show(Resources.describe(ready));
            return ready.is("status", "True") && current.has("status.snapshot");
        });
        var snapshot = Store.withNames(stored.at("status.snapshot"), original);
        aftermath = "The snapshot " + snapshot.text("name") + " is stored.";
        if (!snapshot.is("verified", "true")) {
            throw new Failure("the snapshot is not verified: " + snapshot.text("verification"));
        }
        deleteEarlierCopies(kubectl, store);
        print(snapshot, List.of("Stored " + Store.describe(snapshot, host.now())));
        return 0;
    }

    /** Their snapshots stay, until the maximum age of a schedule is reached. */
    private void deleteEarlierCopies(Kubectl kubectl, Store store) {
        try {
            store.backups().stream()
                    .filter(any -> Store.originalOf(any).equals(store.backup().name()))
                    .filter(any -> any.has("status.snapshot") && any.number("metadata.generation") == 1)
                    .forEach(copy -> kubectl.delete(Resources.BACKUPS, copy.name()));
        } catch (Failure e) {
            terminal.tell("warning: the EtcdBackup of an earlier run stays: " + e.text());
        }
    }

    @Override
    void withdraw(Kubectl kubectl, Doc written) {
        kubectl.delete(Resources.BACKUPS, written.name());
    }
}
