package io.operatorlib.kubectl.internal.migration;

import com.google.gson.GsonBuilder;
import io.operatorlib.kubectl.internal.base.Backups;
import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.base.Subcommand;
import io.operatorlib.kubectl.internal.base.TemporaryJob;
import io.operatorlib.kubectl.internal.base.Wait;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import io.operatorlib.yaml.KubeYaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/**
 * Copies the etcd of a StatefulSet into a new EtcdCluster.
 *
 * <p><b>Flow.</b> Read the settings, check that no client writes, take a snapshot, create the cluster, compare, and clean up. A run
 * that finds no EtcdCluster starts over. A run that finds one continues, with the state that its annotation records.
 *
 * <p><b>Guarantees.</b> The old cluster is only read. No EtcdCluster is ever deleted, because clients may have written to it.
 *
 * <p><b>Limits.</b> A write to the old cluster is noticed, but not prevented.
 */
@Command(name = "migrate", description = "Copy the etcd of a StatefulSet, such as Bitnami's, into a new EtcdCluster.")
public final class MigrateCommand extends Subcommand {
    /** Stands for the snapshot's name until there is a snapshot. */
    private static final String NO_SNAPSHOT = "00000000T000000.000Z-00000000.db";

    private static final String RETENTION = "storage.persistent.retention";

    /** The pod with etcdctl starts before the waits, and is needed after them. */
    private static final Duration SPARE_TIME = Duration.ofMinutes(10);

    @Parameters(
            index = "0",
            paramLabel = "STATEFULSET",
            converter = Resources.Name.class,
            description = "The old etcd. It is only read.")
    String statefulSet = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "NAME",
            converter = Resources.Name.class,
            description = "The name of the new EtcdCluster.")
    String name = "";

    @Option(names = "--dry-run", description = "Print the manifests, and do not apply them.")
    boolean dryRun;

    @Option(names = "--rehearse", description = "Make a trial copy while the applications go on writing.")
    boolean rehearse;

    @Option(names = "--check", description = "Only check that the old etcd has not changed since the migration.")
    boolean check;

    @Option(
            names = "--spec",
            paramLabel = "YAML",
            converter = Edits.class,
            description = "Fields to merge into the new spec, such as '{size: 3}'.")
    Doc edits = Doc.NONE;

    @Mixin
    SourceAccess access = new SourceAccess();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = Wait.Limit.class,
            description = "How long to wait. Default: 1h.")
    Duration timeout = Duration.ofHours(1);

    public MigrateCommand(Plugin plugin) {
        super(plugin);
    }

    /** Reads a merge patch in YAML or JSON. */
    static final class Edits implements CommandLine.ITypeConverter<Doc> {
        @Override
        public Doc convert(String text) {
            String advice = "write fields of the spec, such as '{size: 3}'";
            List<Map<String, Object>> documents;
            try {
                documents = KubeYaml.read(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(advice + ": " + e.getMessage());
            }
            if (documents.size() != 1) {
                throw new TypeConversionException(advice);
            }
            var edits = new Doc(new GsonBuilder().serializeNulls().create().toJsonTree(documents.get(0)));
            if (hasJoinedValue(edits)) {
                throw new TypeConversionException(advice + ", with a space after each colon");
            }
            if (hasSplitNumber(edits)) {
                throw new TypeConversionException(advice + ", without a comma inside a number");
            }
            return edits;
        }

        /** YAML reads {@code {size: 1,280}} as the size 1, and a field named "280" without a value. */
        private static boolean hasSplitNumber(Doc edits) {
            return edits.items().stream().anyMatch(Edits::hasSplitNumber)
                    || edits.fields().entrySet().stream()
                            .anyMatch(field -> field.getValue().exists()
                                    ? hasSplitNumber(field.getValue())
                                    : field.getKey().matches("\\d.*"));
        }

        /** YAML reads {@code {size:3}} as a field named "size:3" without a value, which would change nothing. */
        private static boolean hasJoinedValue(Doc edits) {
            return edits.fields().entrySet().stream()
                    .anyMatch(field -> field.getKey().matches(".*[:= ].*") || hasJoinedValue(field.getValue()));
        }
    }

    @Override
    protected int execute() {
        if (check && (dryRun || rehearse)) {
            terminal.tell("error: --check cannot be combined with --dry-run or --rehearse");
            return ExitCode.USAGE;
        }
        var source = SourceStatefulSet.read(plugin.kubectl(), statefulSet);
        var kubectl = source.kubectl();
        var objects = new MigrationObjects(kubectl, source, name);
        var present = dryRun ? Doc.NONE : findEarlierRun(kubectl);
        if (!dryRun && !check) {
            requireOperator(kubectl);
        }
        access.checkEncryption(source);
        var client = access.buildPod(source);
        var wait = new Wait(host, timeout);
        wait.show("Starting a pod with etcdctl");
        try (var job = new TemporaryJob(kubectl, source.object(), "migrate")) {
            var pod = job.run(client, source.container().text("name"), "running", timeout.plus(SPARE_TIME));
            var etcd = new SourceEtcd(source, pod, access, wait);
            etcd.requireOneCluster();
            if (check) {
                if (objects.isUnfinished(present)) {
                    throw new Failure("the migration to " + name + " is not complete. Run the command without --check");
                }
                var renewal = etcd.findRenewal(wait, Duration.ZERO, _ -> {});
                String unchanged = compare(objects, etcd, present);
                if (renewal.isPresent()) {
                    throw new Failure(renewal.get() + "\n" + unchanged + ", so it is enough to point that client to "
                            + name + ".");
                }
                print(MigrationObjects.readOrigin(present), List.of(unchanged));
                return 0;
            }
            if (present.exists()) {
                terminal.tell("Continuing with the EtcdCluster " + name + " of an earlier run."
                        + (edits.exists() ? " Its spec stays, whatever --spec says." : ""));
                return finish(objects, etcd, present, wait);
            }
            var plan = new MigrationPlan(source, access, name, etcd.version(), edits);
            terminal.tell("Not carried over:\n  " + String.join("\n  ", plan.omitted()));
            var preparations = objects.buildPreparations(plan, access, etcd.listUrls());
            objects.requireFreeNames(preparations);
            var selectors = new SourceSelectors(source, name);
            Stream.of(selectors.findRepulsion(), plan.findLackOfRoom(etcd.sizeBytes()))
                    .flatMap(Optional::stream)
                    .forEach(warning -> terminal.tell("warning: " + warning));
            selectors
                    .findSharedPolicies(plan.spec().at("pod.labels"))
                    .forEach(warning -> terminal.tell("warning: " + warning));
            selectors.requireNarrowServices();
            new OperatorLogin(source, name, plan).require(etcd);
            var draft = objects.buildCluster(plan.spec(), NO_SNAPSHOT);
            validate(kubectl, draft);
            if (dryRun) {
                objects.findKeptLeftovers().ifPresent(warning -> terminal.tell("warning: " + warning));
            }
            return dryRun
                    ? printDraft(preparations, draft)
                    : finish(objects, etcd, begin(objects, etcd, plan.spec(), preparations, wait), wait);
        }
    }

    private Doc findEarlierRun(Kubectl kubectl) {
        var cluster = kubectl.get(Resources.CLUSTERS, name);
        if (!cluster.exists()) {
            if (check) {
                throw new Failure("there is no EtcdCluster " + name + ". To migrate, run the command without --check");
            }
            return cluster;
        }
        var origin = MigrationObjects.readOrigin(cluster);
        if (cluster.has("metadata.deletionTimestamp")) {
            throw new Failure("the EtcdCluster " + name + " is being deleted. Run the command again when it is gone");
        }
        if (!origin.is("statefulSet", statefulSet)) {
            throw new Failure("the EtcdCluster " + name + " exists, and has no record of a migration from "
                    + statefulSet + ". Choose another name with --to");
        }
        if (origin.is("rehearsal", "true") != rehearse) {
            throw new Failure("the EtcdCluster " + name
                    + (rehearse
                            ? " is from a real migration. Rehearse with another name in --to"
                            : " is from a rehearsal. Delete it first: "
                                    + kubectl.suggest("delete", "etcdcluster", name)));
        }
        return cluster;
    }

    /** Finds a mistake in the spec before the time for a snapshot is spent. */
    private void validate(Kubectl kubectl, Doc draft) {
        try {
            kubectl.create(draft, "--dry-run=server");
        } catch (Failure e) {
            throw e.isRefusal() && !e.isForbidden()
                    ? new Failure(e.text() + "\nCorrect the new EtcdCluster with --spec or --to.")
                    : e;
        }
        new OperatorRules(draft.at("spec")).requireAccepted(name);
    }

    private int printDraft(List<Doc> preparations, Doc cluster) {
        var secrets =
                preparations.stream().filter(any -> any.is("kind", "Secret")).toList();
        if (!secrets.isEmpty()) {
            terminal.tell("Not shown: the copied Secrets " + Resources.names(secrets));
        }
        var shown = Stream.concat(preparations.stream().filter(any -> !secrets.contains(any)), Stream.of(cluster))
                .toList();
        return printManifest(
                Doc.NONE.with("apiVersion", "v1").with("kind", "List").with("items", shown));
    }

    /** Takes the snapshot, and returns the EtcdCluster that restores it. */
    private Doc begin(MigrationObjects objects, SourceEtcd etcd, Doc spec, List<Doc> preparations, Wait wait) {
        var kubectl = objects.kubectl();
        objects.awaitEarlierCluster(wait);
        if (!rehearse) {
            etcd.awaitQuiet(wait);
        }
        var before = etcd.readState();
        aftermath = statefulSet + " was only read. Run the command again to start over.\n  To give up: "
                + objects.suggestCleanup();
        wait.show("Taking a snapshot of etcd " + etcd.version());
        objects.create(preparations, wait);
        var snapshot = await(
                        kubectl,
                        wait,
                        Resources.BACKUPS,
                        objects.temporaryName(),
                        backup -> Backups.hasFailed(backup, wait),
                        backup -> backup.has("status.snapshot"))
                .at("status.snapshot");
        if (!snapshot.is("verified", "true")) {
            throw new Failure("the snapshot is not verified: " + snapshot.text("verification"));
        }
        var origin = before.with("revision", snapshot.number("revision"))
                .with("statefulSet", statefulSet)
                .with("rehearsal", rehearse);
        if (!rehearse) {
            etcd.requireUnused(before, etcd.readState());
        }
        aftermath = describeContinuation(objects);
        wait.show("Creating the EtcdCluster " + name + " from revision " + snapshot.text("revision") + " ("
                + Text.size(snapshot.number("sizeBytes")) + ", verified)");
        // the real migration cannot use the name while the volumes of its rehearsal exist
        var cluster = objects.buildCluster(
                rehearse ? spec.with(RETENTION, "Delete") : spec,
                snapshot.text("key").replaceFirst(".*/", ""));
        return kubectl.create(MigrationObjects.withOrigin(cluster, origin));
    }

    private int finish(MigrationObjects objects, SourceEtcd etcd, Doc created, Wait wait) {
        var kubectl = objects.kubectl();
        aftermath = objects.isUnfinished(created) ? describeContinuation(objects) : "";
        var cluster = await(
                kubectl,
                wait,
                Resources.CLUSTERS,
                name,
                current -> isBlocked(current, wait),
                current -> !objects.isClaimMounted(current));
        if (!cluster.is("metadata.uid", created.text("metadata.uid"))) {
            aftermath = "";
            throw new Failure("the EtcdCluster " + name + " was replaced by another one");
        }
        if (objects.isUnfinished(cluster) && !objects.isRestored()) {
            aftermath = "Unless applications already write to " + name + ", delete it, and migrate again: "
                    + suggestDeletion(kubectl);
            throw new Failure(name + " did not start from the snapshot of " + statefulSet
                    + ". Keep spec.restoreFrom until the migration is complete.");
        }
        if (rehearse) {
            warnOfSharedServices(objects, cluster);
        } else {
            wait.show(compare(objects, etcd, created));
        }
        var spec = objects.isUnfinished(cluster) ? objects.complete(cluster) : cluster.at("spec");
        if (rehearse) {
            // a user may keep this manifest for the real cluster
            spec = spec.with("storage.persistent", spec.at("storage.persistent").without("retention"));
        }
        objects.deleteTemporary();
        terminal.tell(
                rehearse
                        ? "The rehearsal is complete. " + name
                                + " lacks later writes, so delete it before the migration: " + suggestDeletion(kubectl)
                        : "Migrated " + statefulSet + " to " + name + ". "
                                + MigrationAdvice.describeNextSteps(objects, access, cluster));
        return printManifest(Resources.manifest("EtcdCluster", cluster, name, spec));
    }

    private static boolean isBlocked(Doc cluster, Wait wait) {
        return cluster.condition("SpecAccepted").is("status", "False")
                || wait.lasts("blocked", cluster.condition("Progressing").is("status", "False"));
    }

    /** Shows the condition {@code Ready} of a resource until it is true and the resource is complete. */
    private Doc await(
            Kubectl kubectl,
            Wait wait,
            String resource,
            String object,
            Predicate<Doc> hasFailed,
            Predicate<Doc> isComplete) {
        return wait.until(() -> kubectl.get(resource, object), current -> {
            if (!current.exists()) {
                throw new Failure(object + " was deleted");
            }
            if (wait.lasts("unseen", !current.isObserved())) {
                throw new Failure("no operator has reacted. Check it with: "
                        + findOperator(kubectl).suggestCheck(kubectl));
            }
            var ready = current.condition("Ready");
            if (!current.isObserved() || !ready.exists()) {
                return false;
            }
            if (hasFailed.test(current)) {
                throw new Failure("the " + current.text("kind") + " " + object + " reports " + Resources.describe(ready)
                        + (resource.equals(Resources.CLUSTERS)
                                ? "\nTo correct its spec: " + kubectl.suggest("edit", "etcdcluster", name)
                                : ""));
            }
            wait.show(ready.text("reason"), Resources.describe(ready));
            return ready.is("status", "True") && isComplete.test(current);
        });
    }

    /** Fails if the old cluster has changed since the snapshot, and otherwise returns a sentence that says so. */
    private String compare(MigrationObjects objects, SourceEtcd etcd, Doc cluster) {
        warnOfSharedServices(objects, cluster);
        var origin = MigrationObjects.readOrigin(cluster);
        etcd.findChange(origin, etcd.readState()).ifPresent(change -> {
            aftermath = "Stop the client. If applications already write to " + name + ", copy the changes yourself.\n"
                    + "Otherwise delete " + name + ", and migrate again"
                    // a completed cluster is probably in use, so there is no command to paste
                    + (objects.isUnfinished(cluster) ? ": " + suggestDeletion(objects.kubectl()) : ".");
            throw new Failure(
                    statefulSet + " has changed since the snapshot: " + change + ". " + name + " lacks these changes.");
        });
        return "No client has written to " + statefulSet + " since the snapshot of revision " + origin.text("revision");
    }

    private void warnOfSharedServices(MigrationObjects objects, Doc cluster) {
        new SourceSelectors(objects.source(), name)
                .findSharedServices(cluster)
                .forEach(warning -> terminal.tell("warning: " + warning));
    }

    private String describeContinuation(MigrationObjects objects) {
        return statefulSet + " was only read. Do not use " + name
                + " yet: run the command again to continue.\n  To give up: " + suggestDeletion(objects.kubectl())
                + "\n              " + objects.suggestCleanup();
    }

    /** The volumes of a real migration outlive its EtcdCluster, and would keep the next migration from starting. */
    private String suggestDeletion(Kubectl kubectl) {
        String cluster = kubectl.suggest("delete", "etcdcluster", name);
        return rehearse ? cluster : cluster + " && " + kubectl.suggest("delete", "pvc", "-l", "etcd_cluster=" + name);
    }
}
