package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.Backups;
import io.operatorlib.kubectl.internal.base.OperatorPresence;
import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows a cluster on one screen. The text is rendered from the JSON form, so both tell the same. */
@Command(
        name = "status",
        description = {
            "Show what is wrong, and the next step.",
            "Exit code: 0 healthy, 3 degraded, 4 unavailable, 5 unknown."
        })
final class StatusCommand extends ClusterCommand {
    /** One screen. Longer messages are cut until all fits. */
    private static final int MOST_LINES = 30;

    private static final int LONGEST_PARAGRAPH = 8;
    private static final String INDENT = " ".repeat(10);

    @Option(names = "--full", description = "Do not shorten messages to fit one screen.")
    boolean full;

    StatusCommand(Plugin plugin) {
        super(plugin);
    }

    @Override
    int run(Kubectl kubectl, Doc cluster) {
        var status = collect(kubectl, cluster, findOperator(kubectl));
        var lines = render(status, Short.MAX_VALUE);
        for (int most = LONGEST_PARAGRAPH; !full && most > 0 && countRows(lines) > MOST_LINES; most--) {
            lines = render(status, most);
            lines.add("Messages are shortened; --full shows all.");
        }
        print(status, lines);
        return Diagnosis.Health.valueOf(status.text("health")).exitCode;
    }

    static Doc collect(Kubectl kubectl, Doc cluster, OperatorPresence operator) {
        var warnings = new ArrayList<>(describeRestores(kubectl, cluster));
        List<Doc> pods = null;
        try {
            pods = Resources.memberPods(kubectl, cluster);
        } catch (Failure e) {
            warnings.add("the status was not compared with the pods: " + e.text());
        }
        var backups = readBackups(kubectl, cluster);
        var diagnosis = new Diagnosis(kubectl, cluster, pods, operator, backups.newest());
        var verdict = diagnosis.judge();
        cluster.list("status.conditions").stream()
                .filter(any -> any.is("status", "False") || any.is("reason", "CertificateExpires"))
                .filter(any -> !any.is("type", "Progressing") && !any.is("type", "Available"))
                .filter(any -> !verdict.message().contains(any.text("message"))
                        && !any.text("message").contains(verdict.message()))
                .map(Resources::describe)
                .distinct()
                .forEach(warnings::add);
        warnings.addAll(backups.warnings());
        return Doc.of(verdict)
                .with("name", cluster.name())
                .with("namespace", kubectl.namespace())
                .with("members", diagnosis.describeMembers(verdict.stale()))
                .with("database", cluster.at("status.database"))
                .with("backup", backups.summary())
                .with("operator", operator)
                .with("warnings", warnings);
    }

    /** Until a restore replaces the data, the cluster's own status does not tell of it. */
    private static List<String> describeRestores(Kubectl kubectl, Doc cluster) {
        try {
            return Resources.listFor(kubectl, Resources.RESTORES, cluster).stream()
                    .filter(any -> !any.has("status.restored") && !ReplaceDataCommand.hasEnded(any))
                    .map(any -> "the EtcdRestore " + any.name() + " is about to replace all data ("
                            + Text.or(any.condition("Ready").text("reason"), "Pending") + ")")
                    .toList();
        } catch (Failure e) {
            return List.of("unknown whether a restore is under way: "
                    + (e.isForbidden() ? "you have no permission to list them" : e.text()));
        }
    }

    /** @param newest the EtcdBackup that has stored the newest state, if one is known */
    private record Backups(Doc newest, Doc summary, List<String> warnings) {
        static Backups withoutState(String message, List<String> warnings) {
            return new Backups(Doc.NONE, Doc.NONE.with("message", message), warnings);
        }
    }

    private static Backups readBackups(Kubectl kubectl, Doc cluster) {
        try {
            var backups = Resources.listFor(kubectl, Resources.BACKUPS, cluster);
            var warnings = backups.stream()
                    .filter(any -> any.is("status.phase", "Failing"))
                    .map(any -> "the backup " + any.name() + " fails: " + Resources.describe(any.condition("Ready")))
                    .toList();
            return backups.stream()
                    .filter(any -> any.has("status.lastVerified")
                            || findLastPeriod(any).exists())
                    .max(Comparator.comparing(StatusCommand::findLastStored))
                    .map(last -> new Backups(
                            last,
                            last.at("status")
                                    .only("lastVerified", "continuous")
                                    .with("name", last.name())
                                    .with("message", describeBackup(kubectl, cluster, last)),
                            warnings))
                    .orElseGet(() -> Backups.withoutState(
                            backups.isEmpty() ? "none: no EtcdBackup names this cluster" : "no verified snapshot yet",
                            warnings));
        } catch (Failure e) {
            return Backups.withoutState(
                    "unknown: " + (e.isForbidden() ? "you have no permission to list EtcdBackups" : e.text()),
                    List.of());
        }
    }

    private static Doc findLastPeriod(Doc backup) {
        var periods = backup.list("status.continuous.periods");
        return periods.isEmpty() ? Doc.NONE : periods.getLast();
    }

    /** The time of the newest state that can be restored; the epoch if it is unknown. */
    static Instant findLastStored(Doc backup) {
        return Collections.max(List.of(
                backup.time("status.lastVerified"), findLastPeriod(backup).time("until")));
    }

    private static String describeBackup(Kubectl kubectl, Doc cluster, Doc backup) {
        var period = findLastPeriod(backup);
        var stored = findLastStored(backup);
        boolean dated = !stored.equals(Instant.EPOCH);
        String age = Text.age(stored, kubectl.host().now()) + " ago";
        String state = stored.equals(period.time("until"))
                ? "continuous up to revision " + period.text("toRevision") + (dated ? " (" + age + ")" : "")
                : "verified " + age;
        return state + ", by " + backup.name()
                + (dated && stored.isBefore(cluster.time("metadata.creationTimestamp"))
                        ? ", before this EtcdCluster was created"
                        : "");
    }

    /** @param most the lines of a paragraph; the cause gets more */
    private List<String> render(Doc status, int most) {
        int width = terminal.width();
        var lines = new ArrayList<String>();
        lines.add("Cluster:  " + status.text("namespace") + "/" + status.text("name"));
        lines.add("Health:   " + status.text("health") + " (" + status.text("reason") + ")");
        lines.addAll(Text.wrap(
                status.is("health", "Healthy") ? INDENT : "Cause:    ", status.text("message"), width, most + 3));
        lines.addAll(Text.wrap("Next:     ", status.text("next.advice"), width, most + 1));
        if (!status.is("next.command", "")) {
            lines.add(INDENT + status.text("next.command"));
        }
        lines.add("");
        lines.addAll(renderMembers(status.list("members"), most));
        lines.add("");
        if (status.has("database.sizeBytes")) {
            lines.add("Database: " + Text.size(status.number("database.sizeBytes")) + " of "
                    + Text.size(status.number("database.quotaBytes"))
                    + status.texts("database.alarms").stream()
                            .map(alarm -> ", alarm " + alarm)
                            .collect(Collectors.joining()));
        }
        lines.addAll(Text.wrap("Backup:   ", status.text("backup.message"), width, most));
        lines.addAll(Text.wrap(
                "Operator: ",
                status.text("operator.state").toLowerCase(Locale.ROOT) + ": " + status.text("operator.message"),
                width,
                most));
        status.texts("warnings").stream()
                .limit(2L * most - 1)
                .forEach(warning -> lines.addAll(Text.wrap("Also:     ", warning, width, most - 1)));
        return lines;
    }

    private List<String> renderMembers(List<Doc> members, int most) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("MEMBER", "NODE", "ROLE", "HEALTH", "VERSION", "SIZE"));
        members.forEach(member -> rows.add(List.of(
                member.text("name"),
                member.text("node"),
                member.text("role"),
                member.text("health"),
                member.text("version"),
                member.has("sizeBytes") ? Text.size(member.number("sizeBytes")) : "")));
        var table = Text.table(rows);
        var lines = new ArrayList<>(table.subList(0, 1));
        for (int i = 0; i < members.size(); i++) {
            lines.add(table.get(i + 1));
            lines.addAll(Text.wrap("  ", members.get(i).text("message"), terminal.width(), most));
        }
        return lines;
    }

    /** Commands and names are never cut, so the terminal may fold their lines. */
    private int countRows(List<String> lines) {
        return lines.stream()
                .mapToInt(line -> 1 + Math.max(0, line.length() - 1) / terminal.width())
                .sum();
    }
}
