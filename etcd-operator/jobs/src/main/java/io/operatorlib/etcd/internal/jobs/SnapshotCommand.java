package io.operatorlib.etcd.internal.jobs;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.jobs.replay.ListCommand;
import io.operatorlib.etcd.internal.jobs.replay.ReplayCommand;
import io.operatorlib.etcd.internal.jobs.snapshot.Arguments;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.SaveCommand;
import io.operatorlib.etcd.internal.jobs.snapshot.StoppedMember;
import io.operatorlib.etcd.internal.jobs.upload.FollowCommand;
import io.operatorlib.etcd.internal.jobs.upload.Retention;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.Security;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The command {@code snapshot} of the operator's program, which Jobs run.
 *
 * <pre>
 * snapshot save  --cluster NAMESPACE/NAME --endpoints URL,URL --target TARGET [--keep N] [--owner NAME] [--resource FILE] [--timeout SECONDS]
 * snapshot fetch --from OBJECT --into FILE [--cluster NAMESPACE/NAME] [--max-version 3.6] [--without-manifest]
 * snapshot fetch --from TARGET --cluster NAMESPACE/NAME --into FILE
 * snapshot fetch --endpoints URL,URL --into FILE
 * snapshot list  --target TARGET --cluster NAMESPACE/NAME
 * snapshot follow [options of save] [--port PORT]
 * snapshot replay --from TARGET --cluster NAMESPACE/NAME --to latest|REVISION|TIME --into FILE
 * </pre>
 *
 * <p><b>Target.</b> {@code file:///PATH}, {@code s3://BUCKET/PREFIX}, {@code azblob://CONTAINER/PREFIX} or {@code
 * gs://BUCKET/PREFIX}. Credentials are in the environment, and in the folder {@code STORE_SECRET_DIR}. The cloud's metadata
 * address is asked only for {@code gs://} with {@code --workload-identity}.
 *
 * <p><b>etcd.</b> For {@code https} endpoints and for a user, the environment is that of {@code etcdctl}: {@code
 * ETCDCTL_CACERT}, {@code ETCDCTL_CERT}, {@code ETCDCTL_KEY}, {@code ETCDCTL_USER}, {@code ETCDCTL_PASSWORD}. Instead of
 * the last two, {@code USER_SECRET_DIR} may name a folder with the files {@code username} and {@code password}.
 *
 * <p><b>Objects.</b> {@code NAMESPACE/NAME/20261222T040512.123Z-5f0c91ab.db} below the target, and its {@link Manifest} with the ending
 * {@code .json}. A file without a manifest is not a snapshot.
 *
 * <p><b>Result.</b> One JSON line on standard output, and in {@code /dev/termination-log} if that exists. Exit code 0 with
 * <pre>{@code
 * {"key":…,"url":…,"sizeBytes":…,"revision":…,"sha256":…,"version":…,"takenAt":…,"verified":…,"verification":…}
 * }</pre>
 * for {@code save} and {@code fetch}, or {@code {"snapshots":[…]}} with the newest first for {@code list}. The key is the
 * object's in its bucket, or the path of the file; {@code url} is what {@code --from} takes. Exit code 1 with {@code {"reason":…,"message":…}}, where the reason is one of {@link Reason}.
 */
public final class SnapshotCommand {
    private static final Logger LOG = Logger.getLogger(SnapshotCommand.class.getName());

    private static final Path TERMINATION_LOG = Path.of("/dev/termination-log");

    /** Kubernetes cuts a longer termination message, and half a JSON object is worse than none. */
    private static final int MAX_TERMINATION_MESSAGE = 4096;

    /** Shorter than the 30 seconds that Kubernetes grants a pod to end. */
    private static final int CLEAN_UP_SECONDS = 25;

    private SnapshotCommand() {}

    /**
     * Runs the command in this process. Log messages go to standard error, so that standard output has nothing but the result.
     *
     * @param arguments those after {@code snapshot}
     * @return the exit code of the program
     */
    public static int run(List<String> arguments) {
        // members change their addresses, and Java would keep a name for 30 seconds and a failed lookup for 10
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        var out = System.out;
        System.setOut(System.err);
        var progress = new Progress();
        var ended = new CountDownLatch(1);
        var hook = new Thread(() -> {
            progress.interrupt();
            await(ended);
        });
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return run(arguments, System.getenv(), progress, out, TERMINATION_LOG);
        } finally {
            ended.countDown();
        }
    }

    /** Lets a command that was told to end remove what it has uploaded. */
    private static void await(CountDownLatch ended) {
        try {
            if (!ended.await(CLEAN_UP_SECONDS, TimeUnit.SECONDS)) {
                System.err.println("the upload was not removed in time; the next snapshot removes it");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the command with this environment and these outputs. */
    public static int run(
            List<String> arguments,
            Map<String, String> environment,
            Progress progress,
            PrintStream out,
            Path terminationLog) {
        var result = new JsonObject();
        int exitCode = 0;
        try {
            result = run(Arguments.parse(arguments, stripValues(environment)), progress);
        } catch (SnapshotException e) {
            exitCode = fail(result, e.reason(), String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.log(Level.SEVERE, "internal error", e);
            exitCode = fail(result, Reason.InternalError, e + "; please report this with the log");
        }
        report(result.toString(), out, terminationLog);
        return exitCode;
    }

    /** A Secret that was made with echo has a line end in each value. In etcd's password it is one of the characters. */
    private static Map<String, String> stripValues(Map<String, String> environment) {
        var stripped = new HashMap<>(environment);
        stripped.replaceAll((name, value) -> name.startsWith("ETCDCTL_") ? value : value.strip());
        return stripped;
    }

    private static int fail(JsonObject result, Reason reason, String message) {
        result.addProperty("reason", reason.name());
        result.addProperty("message", message);
        return 1;
    }

    private static JsonObject run(Arguments arguments, Progress progress) {
        progress.limit(arguments.timeout());
        return switch (arguments.command()) {
            case "save" -> SaveCommand.run(arguments, progress, Retention::deleteAbandoned);
            case "fetch" -> ReplayCommand.fetch(arguments, progress);
            case "inspect" -> StoppedMember.inspect(Path.of(arguments.get("--from")));
            case "follow" -> FollowCommand.run(arguments, progress);
            case "replay" -> ReplayCommand.run(arguments, progress);
            case "list" -> ListCommand.run(arguments, progress);
            default -> throw Arguments.usage("no such command: snapshot " + arguments.command());
        };
    }

    private static void report(String line, PrintStream out, Path terminationLog) {
        var bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        out.write(bytes, 0, bytes.length);
        out.flush();
        if (!Files.exists(terminationLog) || bytes.length > MAX_TERMINATION_MESSAGE) {
            return;
        }
        try {
            Files.write(terminationLog, bytes, StandardOpenOption.WRITE);
        } catch (IOException e) {
            System.err.println(terminationLog + " cannot be written: " + e.getMessage());
        }
    }
}
