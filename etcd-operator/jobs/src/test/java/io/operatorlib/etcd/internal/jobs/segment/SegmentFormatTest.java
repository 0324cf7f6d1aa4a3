package io.operatorlib.etcd.internal.jobs.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ValueLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SegmentFormatTest {
    private static final Segment SEGMENT =
            new Segment("shop/db/changes/hourly", "a1", 4, 5, Instant.EPOCH, Instant.ofEpochMilli(9), "");

    private static LogEntry change(long revision, ByteString value) {
        var changed = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setValue(value)
                .setModRevision(revision);
        return new LogEntry.Change(
                Instant.ofEpochMilli(7), Event.newBuilder().setKv(changed).build());
    }

    private static byte[] write(List<LogEntry> entries) throws IOException {
        var out = new ByteArrayOutputStream();
        var writer = new SegmentWriter(out);
        for (var entry : entries) {
            writer.write(entry);
        }
        writer.finish(SEGMENT);
        return out.toByteArray();
    }

    private static List<LogEntry> read(Segment segment, byte[] file) throws IOException {
        var entries = new ArrayList<LogEntry>();
        SegmentReader.read(
                segment,
                new ByteArrayInputStream(file),
                new SegmentReader.Limit(ValueLimits.responseBytes(), ValueLimits.ADVICE),
                entries::add);
        return entries;
    }

    @Test
    void aStoredSegmentOfTheFirstFormatIsRead() throws IOException {
        var file = HexFormat.of()
                .parseHex("6574636473656731"
                        + "4300000000000000070000000a12080a016b18052a0176"
                        + "4c0000000000000003000000000000003c"
                        + "480000000000000005ffffffffffffffff00000008"
                        + "45000e61312d342d352d302d392e73656700c2f906");
        assertThat(read(Segment.parse("shop/db/changes/hourly/a1-4-5-0-9.seg").orElseThrow(), file))
                .containsExactly(
                        change(5, ByteString.copyFromUtf8("v")),
                        new LogEntry.Lease(3, 60),
                        new LogEntry.Hash(5, -1, 8));
    }

    @Test
    void randomSegmentsAreReadWholeAndRefusedWhenTruncatedOrChanged() throws IOException {
        for (int seed = 0; seed < 1000; seed++) {
            var random = new Random(seed);
            var value = new byte[random.nextInt(50)];
            random.nextBytes(value);
            var entries = new ArrayList<>(List.of(
                    change(5, ByteString.copyFrom(value)),
                    change(5, ByteString.EMPTY),
                    new LogEntry.Lease(random.nextLong(), random.nextInt(99)),
                    new LogEntry.Hash(5, 2, random.nextInt())));
            Collections.shuffle(entries, random);
            var file = write(entries);
            assertThat(read(SEGMENT, file)).isEqualTo(entries);
            int at = random.nextInt(file.length);
            var changed = file.clone();
            changed[at] = (byte) (changed[at] ^ (1 + random.nextInt(255)));
            for (var damaged : List.of(changed, Arrays.copyOf(file, at), Arrays.copyOf(file, file.length + 1))) {
                assertThatThrownBy(() -> read(SEGMENT, damaged), "seed %d", seed)
                        .isInstanceOf(SegmentReader.DamagedException.class);
            }
        }
    }

    @Test
    void aSegmentIsRefusedUnderAnotherNameOrWithoutOneOfItsRevisions() throws IOException {
        var file = write(List.of(change(5, ByteString.EMPTY)));
        assertThatThrownBy(() -> read(Segment.parse("f/b2-4-5-0-9.seg").orElseThrow(), file))
                .hasMessage("does not match its name");
        assertThatThrownBy(() -> read(SEGMENT, write(List.of()))).hasMessage("does not match its name");
        assertThatThrownBy(() -> read(SEGMENT, write(List.of(change(6, ByteString.EMPTY)))))
                .hasMessage("lacks a revision");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "f/a1-5-4-0-9.seg",
                "f/a1-04-5-0-9.seg",
                "f/a1-4-5-0-9.seg.tmp",
                "f/a1-4-99999999999999999999-0-9.seg",
                "f/notes"
            })
    void otherFilesAreNoSegments(String key) {
        assertThat(Segment.parse(key)).isEmpty();
    }
}
