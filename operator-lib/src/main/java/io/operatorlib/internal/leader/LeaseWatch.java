package io.operatorlib.internal.leader;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Watches one Lease, if the server permits that. Used by one thread. */
final class LeaseWatch {
    private final LeaseClient client;
    private @Nullable ApiWatch stream;

    LeaseWatch(LeaseClient client) {
        this.client = client;
    }

    /**
     * Waits for a change of the Lease, and opens a watch first if there is none.
     *
     * @param known the last known Lease
     * @param opening how long opening the watch may take
     * @return the changed Lease; empty if there was no change in this time, or if no watch can be opened
     */
    Optional<Lease> next(Lease known, Duration atMost, Duration opening) throws InterruptedException {
        ApiWatch open = stream;
        if (open == null) {
            open = begin(known, opening);
        }
        if (open == null) {
            return Optional.empty();
        }
        return switch (open.next(atMost)) {
            case ApiWatch.Line(var json) -> {
                Optional<Lease> changed = changed(json, known);
                if (changed.isEmpty()) {
                    close();
                }
                yield changed;
            }
            case ApiWatch.Idle _ -> Optional.empty();
            case ApiWatch.Ended _ -> {
                close();
                yield Optional.empty();
            }
        };
    }

    private @Nullable ApiWatch begin(Lease known, Duration opening) {
        if (!known.stored()) {
            return null;
        }
        try {
            ApiWatch open = client.watch(known, opening);
            if (open.status() == 200) {
                stream = open;
                return open;
            }
            open.close();
        } catch (KubeApi.NoReplyException _) {
            // no watch is possible now: the caller polls
        }
        return null;
    }

    /** The Lease of an event; empty if the stream cannot be used any longer. */
    private static Optional<Lease> changed(String line, Lease known) {
        JsonObject event;
        try {
            event = Json.parse(line);
        } catch (CodecException _) {
            return Optional.empty();
        }
        JsonObject object = Json.object(event, "object");
        return switch (Json.text(event, "type")) {
            case "ADDED", "MODIFIED" -> Optional.of(new Lease(object)).filter(lease -> !lease.olderThan(known));
            case "DELETED" -> Optional.of(new Lease(object).fresh());
            default -> Optional.empty();
        };
    }

    boolean open() {
        return stream != null;
    }

    void close() {
        ApiWatch open = stream;
        stream = null;
        if (open != null) {
            open.close();
        }
    }
}
