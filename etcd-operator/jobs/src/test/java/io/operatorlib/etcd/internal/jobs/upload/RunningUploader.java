package io.operatorlib.etcd.internal.jobs.upload;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.operatorlib.etcd.internal.continuous.log.UploaderReport;
import io.operatorlib.etcd.internal.jobs.SnapshotCommand;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import testsupport.Await;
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
        var last = new AtomicReference<>("");
        Callable<String> state = () -> last + "; result: " + out.toString(StandardCharsets.UTF_8);
        return Await.within(PATIENCE).showing(state).untilPresent("the uploader's report", () -> {
            if (exitCode.isDone()) {
                throw new AssertionError("the uploader has ended; the last report is " + state.call());
            }
            try (var in = URI.create("http://" + host + ":2383/status").toURL().openStream()) {
                last.set(new String(in.readAllBytes(), StandardCharsets.UTF_8));
                return Optional.of(new Gson().fromJson(last.get(), UploaderReport.class))
                        .filter(condition);
            } catch (IOException e) {
                last.set(e.toString());
                return Optional.empty();
            }
        });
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
