package io.operatorlib.etcd.internal.jobs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.KeyValue;
import io.operatorlib.etcd.internal.jobs.snapshot.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/** The snapshot program against a {@link StoreModel}. For more stores: {@code -Doperatorlib.stores=1000}. */
@LargeOnly
@Sampled
final class RestoreChoicePropertyTest {

    @TempDir
    Path folder;

    static LongStream seeds() {
        return Samples.seeds(1, Samples.size("operatorlib.stores", 12, 300));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aNamedStateIsExactOrRefusedAndThePreviewSaysWhich(long seed) throws IOException {
        var model = StoreModel.generate(seed);
        var files = new ModelFiles(model, folder);
        var random = new SplittableRandom(-seed);
        for (int backup = 0; backup < StoreModel.BACKUPS; backup++) {
            int revision = random.nextInt(1, StoreModel.REVISIONS);
            boolean usable = model.isUsableFor(backup);
            boolean timed = model.changes().stream().anyMatch(any -> any.after() <= revision && revision < any.last());

            assertExact(model, replay(files, backup, "latest"), model.latest(), usable);
            assertExact(model, replay(files, backup, "" + revision), revision, usable);
            assertExact(
                    model,
                    replay(
                            files,
                            backup,
                            ModelFiles.timeOf(revision).plusSeconds(1).toString()),
                    revision,
                    usable && timed);

            var rebuilt = restore(files, backup, "fetch", List.of("--or-file", "--or-empty"));
            if (model.latest() == 0) {
                assertThat(rebuilt.text("key")).startsWith("an empty database");
            } else {
                assertExact(model, rebuilt, model.latest(), usable);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRestoreWithoutAStateChoosesAsEarlierReleasesDo(long seed) throws IOException {
        var model = StoreModel.generate(seed);
        var files = new ModelFiles(model, folder);
        for (int backup = 0; backup < StoreModel.BACKUPS; backup++) {
            String owner = "--owner=shop/" + backup;
            for (var options : List.of(List.of("--or-file"), List.of(owner), List.of(owner, "--scheduled"))) {
                var restored = restore(files, backup, "fetch", options);

                assertThat(Optional.of(restored)
                                .filter(any -> any.exitCode() == 0)
                                .map(any -> (int) any.number("revision")))
                        .as("%s gave %s from %s", options, restored, model)
                        .isEqualTo(model.chooseWithoutState(backup, options.contains(owner)));
            }
        }
    }

    /** @param due whether a refusal is wrong if the store has the revision */
    private void assertExact(StoreModel model, Run restored, int revision, boolean due) throws IOException {
        String story = "revision " + revision + " gave " + restored + " from " + model;
        if (restored.exitCode() != 0) {
            assertThat(due && model.reaches(revision)).as(story).isFalse();
            assertThat(folder.resolve("restored")).doesNotExist();
            return;
        }
        assertThat(restored.result().get("revision")).as(story).hasToString("" + revision);
        int base = Integer.parseInt(restored.text("key").replaceFirst(".*/(\\d+)\\.db.*", "$1"));
        var keys = new ArrayList<String>();
        try (var in = new DatabaseReader(folder.resolve("restored"))) {
            in.read(
                    "key",
                    (_, value) -> keys.add(KeyValue.parseFrom(value).getKey().toStringUtf8()));
        }
        assertThat(keys)
                .as(story)
                .isEqualTo(IntStream.rangeClosed(base + 1, revision)
                        .mapToObj(any -> "k" + any)
                        .toList());
    }

    /** Also compares the result with the listing that the kubectl plugin shows before it. */
    private Run replay(ModelFiles files, int backup, String to) throws IOException {
        var options = List.of("--to=" + to, "--owner=shop/" + backup);
        var preview = run(files, backup, List.of("list", "--target=" + files.url()), options)
                .result()
                .getAsJsonObject("choice");
        var restored = restore(files, backup, "replay", options);
        for (String field : List.of("revision", "reason")) {
            assertThat(preview.get(field))
                    .as("%s: %s, and then %s", options, preview, restored)
                    .isEqualTo(restored.result().get(field));
        }
        return restored;
    }

    private Run restore(ModelFiles files, int backup, String command, List<String> options) throws IOException {
        Files.deleteIfExists(folder.resolve("restored"));
        return run(
                files,
                backup,
                List.of(command, "--from=" + files.url(), "--into=" + folder.resolve("restored")),
                options);
    }

    private Run run(ModelFiles files, int backup, List<String> command, List<String> options) {
        var words = new ArrayList<>(command);
        words.addAll(options);
        words.addAll(List.of("--cluster=shop/db", "--own=uid"));
        files.keysOf(backup).ifPresent(keys -> words.add("--keys=" + keys));
        var ran = Run.snapshot(words.toArray(String[]::new));
        assertThat(ran.reason()).as("%s: %s", words, ran).isNotIn("InternalError", "BadArgument");
        return ran;
    }
}
