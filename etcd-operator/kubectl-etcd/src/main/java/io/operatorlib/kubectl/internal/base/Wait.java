package io.operatorlib.kubectl.internal.base;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Host;
import io.operatorlib.kubectl.internal.io.Terminal;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Polls until something has ended, and shows how its state changes. */
public final class Wait {
    /** How long a cause that may pass is tolerated: an API server restarts, a replica takes over, or a node is added. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Each poll starts kubectl. */
    private static final Duration POLL = Duration.ofSeconds(2);

    /** The message of a restore changes with each step of each new member. One that stays may name an obstacle. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    private final Host host;
    private final Instant began;
    private final Duration limit;
    private final Map<String, Instant> troubles = new HashMap<>();
    private String seen = "";
    private String shown = "";
    private String shownReason = "";
    private Instant shownAt = Instant.EPOCH;

    public Wait(Host host, Duration limit) {
        this.host = host;
        this.began = host.now();
        this.limit = limit;
    }

    /** Reads a time as kubectl does. */
    public static final class Limit implements CommandLine.ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            if (!text.matches("(?=.*[1-9])(\\d{1,6}h)?(\\d{1,6}m)?(\\d{1,6}s)?")) {
                throw new TypeConversionException(text + " is not a time such as 90s, 10m or 1h30m");
            }
            return Duration.parse("PT" + text);
        }
    }

    /** @param hasEnded may throw a {@link Failure} */
    public Doc until(Supplier<Doc> read, Predicate<Doc> hasEnded) {
        while (true) {
            var ended = tryRead(read).filter(hasEnded);
            if (ended.isPresent()) {
                return ended.get();
            }
            if (elapsed().compareTo(limit) >= 0) {
                throw new Failure(
                        "timed out after " + limit.toSeconds() + "s" + (seen.isEmpty() ? "" : ". Last seen: " + seen));
            }
            host.sleep(POLL);
        }
    }

    /** Empty after a failure that may pass. */
    public Optional<Doc> tryRead(Supplier<Doc> read) {
        try {
            var found = read.get();
            troubles.remove("read");
            return Optional.of(found);
        } catch (Failure e) {
            if (e.isForbidden() || lasts("read", true)) {
                throw e;
            }
            show(e.text());
            return Optional.empty();
        }
    }

    /** Tells whether a trouble has been present at each poll for {@link #PATIENCE}. */
    public boolean lasts(String trouble, boolean present) {
        if (!present) {
            troubles.remove(trouble);
            return false;
        }
        return troubles.computeIfAbsent(trouble, _ -> host.now()).plus(PATIENCE).isBefore(host.now());
    }

    public void show(String state) {
        show(state, state);
    }

    /** Shows a new reason at once, and another text for the same reason only after a while. */
    public void show(String reason, String state) {
        seen = state;
        if (!state.equals(shown) && (!reason.equals(shownReason) || !host.now().isBefore(shownAt.plus(QUIET)))) {
            shown = state;
            shownReason = reason;
            shownAt = host.now();
            new Terminal(host).tell("%4ds  %s".formatted(elapsed().toSeconds(), Text.clean(state)));
        }
    }

    private Duration elapsed() {
        return Duration.between(began, host.now());
    }
}
