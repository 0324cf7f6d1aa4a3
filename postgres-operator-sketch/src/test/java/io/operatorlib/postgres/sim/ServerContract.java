package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.postgres.Designation;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.instance.Server;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an instance counts on of PostgreSQL, real or not. */
@Timeout(300)
abstract class ServerContract {
    private @Nullable ServerTestbed testbed;

    abstract ServerTestbed open() throws Exception;

    final ServerTestbed testbed() {
        return Objects.requireNonNull(testbed);
    }

    @AfterEach
    void end() throws Exception {
        if (testbed != null) {
            testbed.close();
        }
    }

    // ---- words ----

    static Designation told(long epoch, String primary, List<String> synchronous, Map<String, String> tuned) {
        var members = List.of("db-1", "db-2", "db-3");
        return new Designation(
                1, epoch, primary, -1, Data.NONE, "", members, synchronous, true, new TreeMap<>(tuned), "");
    }

    private static Designation told(long epoch, String primary) {
        return told(epoch, primary, List.of(), Map.of());
    }

    /** A primary that was just made, with replicas that stream. */
    final Server primary(String... replicas) throws Exception {
        testbed = open();
        Server first = testbed.server("db-1");
        assertThat(first.empty()).isTrue();
        first.initialise(told(1, "db-1"));
        first.configure(told(1, "db-1"), "");
        first.start();
        awaits(first, look -> !look.recovering());
        first.admitReplicas();
        first.keepFor(List.of("db-2", "db-3"));
        first.admitWhile(Server.OPEN);
        for (String replica : replicas) {
            copied(replica, "db-1");
        }
        return first;
    }

    private Server copied(String replica, String primary) throws Exception {
        Server server = testbed().server(replica);
        server.copy(testbed().host(primary));
        assertThat(server.standby()).isTrue();
        return follows(replica, primary);
    }

    /** It is started, and streams. */
    final Server follows(String replica, String primary) throws Exception {
        Server server = testbed().server(replica);
        server.configure(told(1, primary), testbed().host(primary));
        if (!server.running()) {
            server.start();
        }
        awaits(server, look -> look.streaming());
        server.admitWhile(Server.OPEN);
        return server;
    }

    final void promote(String replica, long epoch) throws Exception {
        Server server = testbed().server(replica);
        server.configure(told(epoch, replica), "");
        server.epoch(epoch);
        server.promote(epoch);
        awaits(server, look -> !look.recovering());
        server.keepFor(List.of("db-1", "db-2", "db-3"));
        testbed().await("others may follow " + replica, () -> followable(replica));
    }

    private boolean followable(String primary) {
        try {
            return testbed().server("db-1").followable(testbed().host(primary));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    final void awaits(Server server, Predicate<Data> what) {
        testbed().await("a server is as awaited", () -> {
            try {
                return server.look().filter(what).isPresent();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    private static Data data(Server server) throws InterruptedException {
        return server.look().orElseThrow();
    }

    private void awaitsLine(String instance, String line) {
        testbed().await(line + " at " + instance, () -> {
            try {
                return testbed().reads(instance, line);
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    // ---- data ----

    @Test
    void dataIsMadeOnceAndOutlivesItsProcesses() throws Exception {
        Server first = primary();
        assertThat(first.empty()).isFalse();
        assertThat(first.standby()).isFalse();
        assertThat(first.epoch()).isEqualTo(1);
        String system = data(first).system();
        assertThat(system).isNotEmpty();
        assertThat(data(first).timeline()).isEqualTo(1);
        assertThat(testbed().write("db-1", "one")).isTrue();
        testbed().kill("db-1");
        Server again = testbed().server("db-1");
        assertThat(again.running()).isFalse();
        assertThat(again.look()).isEmpty();
        assertThat(again.system()).isEqualTo(system);
        again.start();
        awaits(again, look -> !look.recovering() && look.system().equals(system));
        again.admitWhile(Server.OPEN);
        awaitsLine("db-1", "one");
        again.stop(true);
        again.discard();
        assertThat(again.empty()).isTrue();
        assertThat(again.epoch()).isEqualTo(1);
    }

    @Test
    void aCopyStreamsWhatItsPrimaryWritesAndSaysHowFarItGot() throws Exception {
        Server first = primary("db-2");
        assertThat(testbed().write("db-1", "one")).isTrue();
        awaitsLine("db-2", "one");
        Server second = testbed().server("db-2");
        awaits(second, look -> {
            try {
                return look.recovering() && look.received() == data(first).received();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        assertThat(data(second).told()).isLessThanOrEqualTo(data(first).received());
        assertThat(data(second).system()).isEqualTo(data(first).system());
        assertThat(testbed().write("db-2", "never")).isFalse();
    }

    @Test
    void aReplicaForWhichNothingIsKeptDoesNotStream() throws Exception {
        Server first = primary("db-2", "db-3");
        testbed().kill("db-3");
        int[] tries = {0};
        testbed().await("its slot is free, and dropped", () -> {
            try {
                first.keepFor(List.of("db-2"));
                return ++tries[0] > 5;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        Server third = testbed().server("db-3");
        third.start();
        awaits(third, Data::recovering);
        third.admitWhile(Server.OPEN);
        assertThat(testbed().write("db-1", "one")).isTrue();
        awaitsLine("db-2", "one");
        assertThat(testbed().reads("db-3", "one")).isFalse();
        assertThat(data(third).streaming()).isFalse();
    }

    /** The delay makes the replay last: without it the test could look too late. */
    @Test
    void aReplicaSaysThatItMayHaveMoreUntilItHasReplayedItsOwnLog() throws Exception {
        primary("db-2");
        assertThat(testbed().write("db-1", "one")).isTrue();
        awaitsLine("db-2", "one");
        long received = data(testbed().server("db-2")).received();
        testbed().kill("db-1");
        testbed().kill("db-2");
        Server again = testbed().server("db-2");
        again.configure(told(1, "", List.of(), Map.of("recovery_min_apply_delay", "1h")), "");
        again.start();
        awaits(again, _ -> true);
        assertThat(data(again).received()).as("while the replay is held back").isZero();

        again.configure(told(1, "", List.of(), Map.of("recovery_min_apply_delay", "0")), "");
        awaits(again, look -> {
            assertThat(look.received() == 0 || look.received() >= received)
                    .as("%s of %s", look, received)
                    .isTrue();
            return look.received() > 0;
        });
    }

    @Test
    void aCleanShutdownSendsTheWholeLog() throws Exception {
        Server first = primary("db-2");
        assertThat(testbed().write("db-1", "one")).isTrue();
        first.stop(true);
        assertThat(first.running()).isFalse();
        awaitsLine("db-2", "one");
        awaits(testbed().server("db-2"), look -> !look.streaming());
    }

    // ---- promotion ----

    @Test
    void aPromotedReplicaWritesTheTimelineOfItsEpochAndOthersFollowItThere() throws Exception {
        Server first = primary("db-2", "db-3");
        assertThat(testbed().write("db-1", "one")).isTrue();
        awaitsLine("db-2", "one");
        awaitsLine("db-3", "one");
        first.stop(true);
        promote("db-2", 5);
        Server second = testbed().server("db-2");
        assertThat(second.standby()).isFalse();
        assertThat(second.epoch()).isEqualTo(5);
        assertThat(data(second).timeline()).isEqualTo(5);
        assertThat(testbed().write("db-2", "two")).isTrue();
        follows("db-3", "db-2");
        awaitsLine("db-3", "two");
        assertThat(data(testbed().server("db-3")).timeline()).isEqualTo(5);
        Server anew = testbed().server("db-1");
        anew.discard();
        copied("db-1", "db-2");
        assertThat(data(anew).timeline()).isEqualTo(5);
        testbed().kill("db-3");
        assertThat(testbed().server("db-3").timeline())
                .as("of a stopped replica")
                .isEqualTo(5);
    }

    @Test
    void aPrimaryIsNotPromotedOnceMore() throws Exception {
        Server first = primary();
        assertThatThrownBy(() -> first.promote(2)).isInstanceOf(IOException.class);
    }

    @Test
    void aFormerPrimaryIsRewoundAndLosesWhatNobodyHad() throws Exception {
        Server first = primary("db-2");
        assertThat(testbed().write("db-1", "one")).isTrue();
        awaitsLine("db-2", "one");
        testbed().server("db-2").configure(told(1, "nobody"), "");
        awaits(testbed().server("db-2"), look -> !look.streaming());
        assertThat(testbed().write("db-1", "lost")).isTrue();
        assertThat(data(first).received())
                .isGreaterThan(data(testbed().server("db-2")).received());
        testbed().kill("db-1");
        promote("db-2", 2);
        assertThat(testbed().write("db-2", "two")).isTrue();
        testbed().server("db-1").rewind(testbed().host("db-2"));
        assertThat(testbed().server("db-1").standby()).isTrue();
        follows("db-1", "db-2");
        awaitsLine("db-1", "two");
        assertThat(testbed().reads("db-1", "one")).isTrue();
        assertThat(testbed().reads("db-1", "lost")).isFalse();
    }

    @Test
    void twoThatWerePromotedApartAreToldApart() throws Exception {
        Server first = primary("db-2", "db-3");
        assertThat(testbed().write("db-1", "one")).isTrue();
        awaitsLine("db-2", "one");
        awaitsLine("db-3", "one");
        first.stop(true);
        testbed().kill("db-3");
        promote("db-2", 2);
        assertThat(testbed().write("db-2", "of the second")).isTrue();
        testbed().kill("db-2");
        Server third = testbed().server("db-3");
        third.start();
        awaits(third, Data::recovering);
        promote("db-3", 3);
        third.admitWhile(Server.OPEN);
        assertThat(testbed().write("db-3", "of the third")).isTrue();
        assertThat(data(third).timeline()).isEqualTo(3);
        testbed().server("db-2").rewind(testbed().host("db-3"));
        follows("db-2", "db-3");
        awaitsLine("db-2", "of the third");
        assertThat(testbed().reads("db-2", "one")).isTrue();
        assertThat(testbed().reads("db-2", "of the second")).isFalse();
    }

    // ---- settings ----

    @Test
    void someParametersAreInForceAtOnceAndOthersAfterARestart() throws Exception {
        Server first = primary();
        assertThat(first.configure(told(1, "db-1"), "")).isFalse();
        var small = Map.of("work_mem", "5MB");
        assertThat(first.configure(told(1, "db-1", List.of(), small), "")).isTrue();
        awaits(first, look -> !look.pendingRestart());
        var both = Map.of("work_mem", "5MB", ModelServer.NEEDS_RESTART, "17MB");
        assertThat(first.configure(told(1, "db-1", List.of(), both), "")).isTrue();
        awaits(first, look -> look.pendingRestart());
        first.stop(true);
        first.start();
        awaits(first, look -> !look.pendingRestart());
    }

    static Designation turn(String instance, Map<String, String> parameters) {
        var members = List.of("db-1", "db-2");
        return new Designation(
                1, 1, "db-1", -1, Data.NONE, "7", members, List.of(), true, new TreeMap<>(parameters), instance);
    }

    @Test
    void changedParametersAreTakenOverByTheInstanceWhoseTurnItIs() throws Exception {
        Server first = primary();
        var parameters = Map.of(ModelServer.NEEDS_RESTART, "17MB");
        assertThat(first.configure(turn("db-2", parameters), "")).isFalse();
        assertThat(first.configured()).isFalse();
        assertThat(data(first).pendingRestart()).isFalse();
        assertThat(first.configure(turn("db-1", parameters), "")).isTrue();
        assertThat(first.configured()).isTrue();
        awaits(first, look -> look.pendingRestart());
    }

    @Test
    void parametersThatPostgresRefusesChangeNothing() throws Exception {
        Server first = primary();
        assertThat(first.configure(turn("db-1", Map.of("work_mem", ModelParameters.REFUSED)), ""))
                .isFalse();
        assertThat(first.configured()).isFalse();
        assertThat(first.refusal()).contains("work_mem");
        first.stop(true);
        first.start();
        awaits(first, look -> !look.recovering());
        first.configure(turn("", Map.of()), "");
        assertThat(first.refusal()).isEmpty();
        assertThat(first.configured()).isTrue();
    }

    @Test
    void whereCommitsWaitForAReplicaNoneIsAcknowledgedWithoutOne() throws Exception {
        Server first = primary("db-2");
        var waiting = told(1, "db-1", List.of("db-2"), Map.of());
        first.configure(waiting, "");
        awaits(first, look -> look.synchronous().equals(waiting.synchronousNames()));
        testbed().await("a write is acknowledged", () -> writes("db-1", "one"));
        testbed().kill("db-2");
        assertThat(testbed().write("db-1", "waits")).isFalse();
        first.configure(told(1, "db-1"), "");
        testbed().await("a write is acknowledged", () -> writes("db-1", "two"));
    }

    private boolean writes(String instance, String line) {
        try {
            return testbed().write(instance, line);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    // ---- clients ----

    @Test
    void aNewSessionFailsWithParametersThatTheAgentsOwnSessionIgnores() throws Exception {
        Server first = primary();
        assertThat(first.tryClient(true)).isEmpty();
        first.configure(turn("db-1", ModelParameters.READ_ONLY), "");
        assertThat(first.tryClient(false)).isEmpty();
        assertThat(first.tryClient(true)).startsWith("ERROR: cannot execute DELETE in a read-only transaction");

        first.configure(turn("db-1", ModelParameters.MISSING_LIBRARY), "");
        first.stop(true);
        first.start();
        awaits(first, look -> !look.recovering());
        assertThat(first.tryClient(false)).startsWith("FATAL: could not access file \"auto_explian\"");

        first.configure(turn("db-1", Map.of()), "");
        assertThat(first.tryClient(true)).isEmpty();
    }

    @Test
    void clientsPassOnlyWhileTheConditionHolds() throws Exception {
        Server first = primary();
        first.admitWhile(Server.SHUT);
        assertThat(first.admits()).isFalse();
        assertThat(testbed().write("db-1", "one")).isFalse();
        boolean[] holds = {true};
        first.admitWhile(() -> holds[0]);
        assertThat(testbed().write("db-1", "two")).isTrue();
        holds[0] = false;
        assertThat(first.admits()).isFalse();
        assertThat(testbed().write("db-1", "three")).isFalse();
    }
}
