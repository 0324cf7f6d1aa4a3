package io.operatorlib.etcd.e2e.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.net.URI;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * An application with jetcd, a password, a lease and a watch. It writes the time five times a second. It replaces the lease or the watch
 * only when jetcd reports an error of them.
 */
final class JetcdApplication implements AutoCloseable {

    private static final ByteSequence KEY = ByteSequence.from("/shop/java", UTF_8);

    private final Client client;
    private final Thread thread = new Thread(this::run, "application");
    private final AtomicBoolean watchFailed = new AtomicBoolean();
    private volatile long watched;
    private volatile String lastError = "";
    private long lease;

    JetcdApplication(String url, String user, String password) {
        client = Client.builder()
                .target("dns:///" + URI.create(url).getAuthority())
                .user(ByteSequence.from(user, UTF_8))
                .password(ByteSequence.from(password, UTF_8))
                .build();
        thread.start();
    }

    /** The time of the last write that its watch has reported, in milliseconds. */
    long watched() {
        return watched;
    }

    String lastError() {
        return lastError;
    }

    private void run() {
        try {
            for (var watcher = watch(); ; Thread.sleep(200)) {
                if (watchFailed.getAndSet(false)) {
                    watcher.close();
                    watcher = watch();
                }
                write();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Watch.Watcher watch() {
        return client.getWatchClient().watch(KEY, this::note, error -> {
            lastError = "the watch: " + error;
            watchFailed.set(true);
        });
    }

    private void note(WatchResponse response) {
        response.getEvents().stream()
                .filter(event -> event.getEventType() == WatchEvent.EventType.PUT)
                .forEach(event ->
                        watched = Long.parseLong(event.getKeyValue().getValue().toString(UTF_8)));
    }

    private void write() throws InterruptedException {
        try {
            if (lease == 0) {
                lease = client.getLeaseClient()
                        .grant(10)
                        .get(3, TimeUnit.SECONDS)
                        .getID();
                client.getLeaseClient().keepAlive(lease, Observers.observer(_ -> {}));
            }
            client.getKVClient()
                    .put(
                            KEY,
                            ByteSequence.from("" + System.currentTimeMillis(), UTF_8),
                            PutOption.builder().withLeaseId(lease).build())
                    .get(3, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            lastError = e.toString();
            lease = e.toString().contains("lease not found") ? 0 : lease;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        client.close();
    }
}
