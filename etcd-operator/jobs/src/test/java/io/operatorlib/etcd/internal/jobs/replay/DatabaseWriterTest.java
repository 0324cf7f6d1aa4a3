package io.operatorlib.etcd.internal.jobs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.jobs.snapshot.MemberDatabase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DatabaseWriterTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3, 4, 5, 50, 3000})
    void entriesOfRandomSizesAreReadBackInTheirOrder(int count, @TempDir Path folder) throws IOException {
        var random = new Random(count);
        var file = folder.resolve("db");
        var written = new ArrayList<ByteBuffer>();
        try (var out = new DatabaseWriter(file)) {
            out.endBucket("empty");
            for (int i = 0; i < count; i++) {
                var key = ByteBuffer.allocate(17).putLong(i + 2L).array();
                var value = new byte[random.nextInt(random.nextInt(5) == 0 ? 9000 : 200)];
                random.nextBytes(value);
                out.add(key, value);
                written.addAll(List.of(ByteBuffer.wrap(key), ByteBuffer.wrap(value)));
            }
            out.endBucket("key");
            out.finish();
        }
        var read = new ArrayList<ByteBuffer>();
        try (var in = new DatabaseReader(file)) {
            assertThat(in.listBuckets()).containsExactly("empty", "key");
            in.read("key", (key, value) -> read.addAll(List.of(ByteBuffer.wrap(key), ByteBuffer.wrap(value))));
        }
        assertThat(read).isEqualTo(written);
        assertThat(MemberDatabase.tree(file).revision()).isEqualTo(count + 1L);
    }
}
