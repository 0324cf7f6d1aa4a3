package io.operatorlib.etcd.internal.continuous.upload;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.Gson;
import io.operatorlib.etcd.internal.continuous.log.UploaderReport;
import io.operatorlib.etcd.internal.program.SnapshotCommand;
import io.operatorlib.etcd.internal.snapshot.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import testsupport.Loopback;

/** {@code snapshot follow} in a thread of this process, observed through {@code GET /status}. */
final class RunningUploader implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final String host = Loopback.host();
    private final Progress progress = new Progress();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> exitCode;

    RunningUploader(List<String> arguments, Map<String, String> variables) {
        var environment = new HashMap<>(variables);
        environment.put("POD_IP", host);
        var all = Stream.concat(arguments.stream(), Stream.of("--port=2383")).toList();
        exitCode = CompletableFuture.supplyAsync(
                () -> SnapshotCommand.run(
                        all, environment, progress, new PrintStream(out), Path.of("/no/termination-log")),
                task -> new Thread(task).start());
    }

    UploaderReport await(Predicate<UploaderReport> condition) {
        var end = Instant.now().plus(PATIENCE);
        String last = "";
        while (Instant.now().isBefore(end) && !exitCode.isDone()) {
            try (var in = URI.create("http://" + host + ":2383/status").toURL().openStream()) {
                last = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                var report = new Gson().fromJson(last, UploaderReport.class);
                if (condition.test(report)) {
                    return report;
                }
            } catch (IOException e) {
                last = e.toString();
            }
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(200));
        }
        throw new AssertionError("the last report is " + last + "; result: " + out.toString(StandardCharsets.UTF_8));
    }

    UploaderReport awaitStored(long revision) {
        return await(report -> report.storedRevision() >= revision);
    }

    UploaderReport awaitReceived(long revision) {
        return await(report -> report.receivedRevision() >= revision);
    }

    @Override
    public void close() {
        progress.interrupt();
        assertThat(exitCode.join())
                .as(() -> out.toString(StandardCharsets.UTF_8))
                .isZero();
    }
}
