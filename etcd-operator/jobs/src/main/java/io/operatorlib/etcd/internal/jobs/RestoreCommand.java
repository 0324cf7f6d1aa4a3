package io.operatorlib.etcd.internal.jobs;

import io.operatorlib.etcd.internal.jobs.snapshot.EmptySnapshot;
import io.operatorlib.etcd.internal.jobs.snapshot.MemberDatabase;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.jobs.snapshot.content.RestoredDatabase;
import io.operatorlib.etcd.internal.jobs.snapshot.store.FolderStore;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The command {@code restore} of the operator's program, which the init containers of a restored member run before and after
 * {@code etcdutl snapshot restore}.
 *
 * <pre>
 * restore fetch  --data-dir DIR --scratch DIR [options of snapshot fetch or replay, without --into]
 * restore finish --data-dir DIR --scratch DIR [--revision N [options of snapshot save]]
 * </pre>
 *
 * <p><b>Flow.</b> {@code fetch} empties the scratch folder and stores the snapshot there as {@code snapshot.db} → etcdutl makes
 * {@code data} of it in the same folder → {@code finish} raises its revision, clears its alarms, saves the data that is
 * about to be replaced if it has options for that, moves {@code data} to the data directory and deletes the scratch folder.
 *
 * <p><b>Guarantees.</b> A data directory appears when it is complete, and one that exists is never changed. Kubernetes runs init
 * containers again when a pod gets a new sandbox, for example after a reboot. Then {@code fetch} asks no store, and gives etcdutl,
 * which cannot be skipped, an empty snapshot, whose data {@code finish} discards.
 */
public final class RestoreCommand {
    private static final String SNAPSHOT = "snapshot.db";

    @Option(names = "--data-dir", required = true)
    Path data = Path.of("");

    @Option(names = "--scratch", required = true)
    Path scratch = Path.of("");

    /** Negative if an earlier release has made the pod. */
    @Option(names = "--revision")
    long revision = -1;

    @CommandLine.Unmatched
    List<String> rest = new ArrayList<>();

    private RestoreCommand() {}

    /**
     * Runs the command.
     *
     * @param arguments those after {@code restore}
     * @return the exit code of the program
     */
    public static int run(List<String> arguments, PrintStream err) {
        return run(arguments, err, SnapshotCommand::run);
    }

    /** @param snapshot runs the command {@code snapshot} with these arguments */
    static int run(List<String> arguments, PrintStream err, ToIntFunction<List<String>> snapshot) {
        var command = new RestoreCommand();
        try {
            new CommandLine(command)
                    .setExpandAtFiles(false)
                    .setStopAtUnmatched(true)
                    .parseArgs(arguments.stream().skip(1).toArray(String[]::new));
            return switch (arguments.get(0)) {
                case "fetch" -> command.fetch(snapshot);
                case "finish" -> command.finish(snapshot);
                default -> printUsage(err);
            };
        } catch (CommandLine.ParameterException _) {
            return printUsage(err);
        } catch (ContentException e) {
            err.println("the database that etcdutl has made " + e.getMessage());
            return 1;
        } catch (IOException | SnapshotException e) {
            err.println("the volume of the member cannot be written: " + e);
            return 1;
        }
    }

    private static int printUsage(PrintStream err) {
        err.println("write restore fetch --data-dir DIR --scratch DIR and the options of snapshot fetch, or restore"
                + " finish --data-dir DIR --scratch DIR");
        return 2;
    }

    private int fetch(ToIntFunction<List<String>> snapshot) throws IOException {
        delete(scratch);
        Files.createDirectories(scratch);
        Path file = scratch.resolve(SNAPSHOT);
        if (Files.exists(data)) {
            EmptySnapshot.write(file);
            return 0;
        }
        boolean hasTarget = rest.stream().anyMatch(option -> option.equals("--to") || option.startsWith("--to="));
        var fetch = new ArrayList<>(List.of(hasTarget ? "replay" : "fetch", "--into", file.toString()));
        fetch.addAll(rest);
        return snapshot.applyAsInt(fetch);
    }

    private int finish(ToIntFunction<List<String>> snapshot) throws IOException {
        if (!Files.exists(data)) {
            // a cluster that starts empty continues no other, and its revisions must not say so
            if (revision >= 0 && !EmptySnapshot.isAt(scratch.resolve(SNAPSHOT))) {
                prepare(scratch.resolve("data/member/snap/db"), revision);
            }
            if (!rest.isEmpty()) {
                var save = new ArrayList<>(List.of("save"));
                save.addAll(rest);
                int exitCode = snapshot.applyAsInt(save);
                if (exitCode != 0) {
                    return exitCode;
                }
            }
            Files.move(scratch.resolve("data"), data, StandardCopyOption.ATOMIC_MOVE);
            FolderStore.synchronize(Objects.requireNonNull(data.toAbsolutePath().getParent()));
        }
        delete(scratch);
        return 0;
    }

    /** Raises the revision of a restored database to at least this one, and clears its alarms. It can be repeated. */
    private static void prepare(Path database, long revision) throws IOException {
        var tree = MemberDatabase.tree(database);
        var patches = new ArrayList<>(RestoredDatabase.withoutAlarms(tree));
        patches.addAll(RestoredDatabase.raisedTo(tree, Revisions.ofSnapshot(tree.revision(), revision)));
        try (var file = FileChannel.open(database, StandardOpenOption.WRITE)) {
            for (var patch : patches) {
                while (patch.bytes().hasRemaining()) {
                    file.write(patch.bytes(), patch.offset() + patch.bytes().position());
                }
            }
            file.force(true);
        }
    }

    private static void delete(Path folder) throws IOException {
        try (var all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (NoSuchFileException _) {
            // there is nothing left of an earlier attempt
        }
    }
}
