package io.operatorlib.etcd.internal.jobs.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.jobs.snapshot.store.StoreOptions;
import io.operatorlib.etcd.internal.jobs.snapshot.store.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The messages about a store that accepts connections, and never answers. */
final class SilentStoreTest {
    private final ServerSocket silent;
    private final String address;

    SilentStoreTest() throws IOException {
        silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        address = "http://127.0.0.1:" + silent.getLocalPort();
    }

    @AfterEach
    void stop() throws IOException {
        silent.close();
    }

    private SnapshotStore open(Progress progress) {
        var keys = Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key");
        return Target.parse("s3://backups")
                .open(new StoreOptions(
                        URI.create(address),
                        "eu",
                        true,
                        null,
                        null,
                        null,
                        null,
                        null,
                        false,
                        keys,
                        progress::remaining));
    }

    @Test
    void anUploaderNamesTheStoreAndNoTimeThatCouldBeRaised() {
        try (var session = new StoreSession(this::open)) {
            assertThatThrownBy(() -> session.use(Duration.ofSeconds(1), store -> store.put("a", new byte[1])))
                    .hasMessageContainingAll(address, "does not answer")
                    .hasMessageNotContaining("allow more time");
        }
    }

    @Test
    void aJobWhoseTimeIsOverNamesTheStoreAndThatTime() {
        var progress = new Progress();
        try (var store = open(progress)) {
            progress.limit(Duration.ofSeconds(1));
            assertThatThrownBy(() -> store.list("shop/db"))
                    .hasMessageContainingAll(address, "does not answer", "allow more time");
        }
    }

    @Test
    void aReadThatHasTimedOutIsNotDescribedByItsClosedSocket() {
        var timeout = new SocketTimeoutException("timeout");
        timeout.initCause(new SocketException("Socket closed"));
        var progress = new Progress();
        progress.limit(Duration.ofHours(1));

        try (var store = open(progress)) {
            assertThat(store.failed(timeout))
                    .hasMessageContainingAll(address, "does not answer")
                    .hasMessageNotContaining("Socket");
        }
    }
}
