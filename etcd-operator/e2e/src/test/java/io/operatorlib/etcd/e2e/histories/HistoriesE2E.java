package io.operatorlib.etcd.e2e.histories;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Slow;

/**
 * Seeded histories of backups and restores on real etcd 3.5 to 3.7 and a real S3 server. A failure is shrunk, and printed with the
 * command that replays it.
 *
 * <p>Properties: {@code operatorlib.histories} (how many), {@code .first} (the first seed), {@code .steps}, {@code .shrink} (how
 * many shorter histories are tried), and {@code .replay}.
 */
@ExtendWith(Installation.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(3600) // a failed history is played a dozen times more
@Slow
final class HistoriesE2E {
    private static final String PROPERTY = "operatorlib.histories";
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    private final Installation installation;

    HistoriesE2E(Installation installation) {
        this.installation = installation;
    }

    static Stream<History> histories() {
        String replay = System.getProperty(PROPERTY + ".replay");
        if (replay != null) {
            return Stream.of(replay.split("/")).map(History::parse);
        }
        long first = Long.getLong(PROPERTY + ".first", 1);
        return LongStream.range(first, first + Integer.getInteger(PROPERTY, 2))
                .mapToObj(seed -> History.of(seed, Integer.getInteger(PROPERTY + ".steps", 10)));
    }

    /** @param upTo the history up to the step that has failed */
    private record Failure(History upTo, Throwable cause) {
        String kind() {
            return cause instanceof Player.Broken broken
                    ? broken.promise
                    : cause.getClass().getName();
        }
    }

    private Optional<Failure> play(History history) {
        var site = installation.site("history-" + NAMESPACES.incrementAndGet());
        var player = new Player(history, site, installation.store, installation.versions);
        try {
            player.play();
            System.out.println("history passed: " + history);
            return Optional.empty();
        } catch (AssertionError | RuntimeException | IOException e) {
            System.out.println("history failed at step " + player.played() + ": " + history + ": " + e);
            return Optional.of(new Failure(history.with(history.steps().subList(0, player.played())), e));
        } finally {
            site.admin.close();
        }
    }

    @ParameterizedTest
    @MethodSource("histories")
    void noHistoryLosesDataOrLowersTheRevision(History history) {
        play(history).ifPresent(failure -> {
            // a wait that has run out would take minutes each time
            int runs = failure.cause() instanceof Player.Broken ? Integer.getInteger(PROPERTY + ".shrink", 12) : 0;
            var shortest = failure.upTo()
                    .shrunk(
                            shorter -> play(shorter)
                                    .filter(again -> again.kind().equals(failure.kind()))
                                    .isPresent(),
                            runs);
            throw new AssertionError(
                    failure.cause().getMessage()
                            + "\n  replay: mvn -Pe2e -DskipTests -pl :etcd-e2e -am verify"
                            + " -Dit.test=HistoriesE2E -Dfailsafe.failIfNoSpecifiedTests=false -D" + PROPERTY
                            + ".replay="
                            + shortest,
                    failure.cause());
        });
    }
}
