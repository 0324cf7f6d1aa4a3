package io.operatorlib.etcd.internal.jobs.snapshot.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;

final class FolderStoreTest {
    @Test
    void twoWritersOfOneFileDoNotMixTheirBytes(@TempDir Path folder) {
        try (var first = new FolderStore(folder).create("db");
                var second = new FolderStore(folder).create("db")) {
            first.write(new byte[] {1, 1}, 0, 2);
            second.write(new byte[] {2}, 0, 1);
            first.complete();
            assertThat(folder.resolve("db")).hasBinaryContent(new byte[] {1, 1});
            second.complete();
            assertThat(folder.resolve("db")).hasBinaryContent(new byte[] {2});
        }
    }

    @LargeOnly
    @Test
    void aFileThatVanishesDuringAListingHidesNoOther(@TempDir Path folder) {
        var store = new FolderStore(folder);
        store.put("db/stays", new byte[1]);
        var writer = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 5_000; i++) {
                store.create("db/brief").close();
            }
        });
        int fewest = 1;
        while (!writer.isDone()) {
            fewest = Math.min(fewest, store.list("db").size());
        }
        writer.join();
        assertThat(fewest).isOne();
    }
}
