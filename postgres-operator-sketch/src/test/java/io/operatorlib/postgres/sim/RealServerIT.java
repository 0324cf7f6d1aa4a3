package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.postgres.instance.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;

/** The contract on real PostgreSQL; side by side, since most of it is waiting. */
@Execution(ExecutionMode.CONCURRENT)
class RealServerIT extends ServerContract {

    private final Path folder;

    RealServerIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @Override
    ServerTestbed open() throws IOException {
        return new RealTestbed(Programs.postgres(), folder, Loopback.network());
    }

    @Test
    void anotherMajorVersionDoesNotStartOnTheData() throws Exception {
        var first = primary();
        first.stop(true);
        Files.writeString(folder.resolve("db-1/data/PG_VERSION"), "9\n");
        assertThatThrownBy(first::start)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("data is of PostgreSQL 9");
    }

    @Test
    void theAgentHasItsOwnRoleWhichNoClientCanUseAndNoChangeOfTheSuperuserLocksOut() throws Exception {
        var first = primary();
        var testbed = (RealTestbed) testbed();
        assertThat(first.tryClient(true)).isEmpty();
        assertThat(testbed.ask("db-1", "select rolpassword is null from pg_authid where rolname = 'operator_agent'"))
                .contains("t");
        assertThat(testbed.ask("db-1", "alter user postgres nologin password 'another'"))
                .isPresent();

        first.stop(true);
        first.start();

        awaits(first, look -> !look.recovering());
        assertThat(first.tryClient(true)).isEmpty();
    }

    @Test
    void aValidTlsSettingIsOnlyReloaded() throws Exception {
        var first = primary();
        var testbed = (RealTestbed) testbed();
        first.configure(turn("db-1", Map.of("ssl_min_protocol_version", "TLSv1.3")), "");

        assertThat(testbed.ask("db-1", "show ssl_min_protocol_version").orElseThrow())
                .contains("TLSv1.3");
        assertThat(first.look().orElseThrow().pendingRestart()).isFalse();
    }

    @Test
    void aMistakeInTheTlsSettingsNeedsARestartWhoseErrorIsQuoted() throws Exception {
        var first = primary();
        first.configure(turn("db-1", Map.of("ssl", "on")), "");
        awaits(first, look -> look.pendingRestart());

        first.stop(true);
        first.start();

        testbed().await("the start has failed", () -> !first.refusal().isEmpty());
        assertThat(first.refusal()).startsWith("PostgreSQL does not start: FATAL: could not load server certificate");
    }

    @Test
    void whatAlterSystemAndAlterRoleDoToReplicationIsUndone() throws Exception {
        var first = primary();
        var testbed = (RealTestbed) testbed();
        assertThat(testbed.ask("db-1", "alter role replicator password 'another'"))
                .isPresent();
        assertThat(testbed.ask("db-1", "alter system set synchronous_standby_names = ''"))
                .isPresent();
        assertThat(first.followable(testbed.host("db-1"))).isFalse();

        var synchronous = told(1, "db-1", List.of("db-2"), Map.of());
        first.configure(synchronous, "");
        first.admitReplicas();

        awaits(first, look -> look.synchronous().equals(synchronous.synchronousNames()));
        assertThat(first.followable(testbed.host("db-1"))).isTrue();
    }

    @Test
    void aMistakeInTheTlsSettingsIsNoticedInAVerboseLog() throws Exception {
        var first = primary();
        first.configure(turn("db-1", Map.of("ssl", "on", "log_error_verbosity", "verbose")), "");

        awaits(first, look -> look.pendingRestart());
    }

    @Test
    void everySpellingThatEndsTheWaitForAStandbyIsUndoneAndNoOther() throws Exception {
        var first = primary();
        var synchronous = told(1, "db-1", List.of("db-2"), Map.of());
        var kept = new ArrayList<String>();
        for (String value : "false no 0 OFF off Local ON true yes 1 remote_write remote_apply".split(" ", -1)) {
            ask("db-1", "alter system set synchronous_commit = '" + value + "'");
            first.configure(synchronous, "");
            ask("db-1", "select setting from pg_file_settings where name = 'synchronous_commit'")
                    .lines()
                    .forEach(kept::add);
        }

        assertThat(kept).containsExactly("ON", "true", "yes", "1", "remote_write", "remote_apply");
    }

    @Test
    void aPausedReplayIsReportedWithAStatementThatEndsIt() throws Exception {
        var first = primary("db-2");
        var testbed = (RealTestbed) testbed();
        var second = testbed.server("db-2");
        ask("db-2", "select pg_wal_replay_pause()");
        assertThat(testbed.report("db-2").problem()).startsWith("its replay is paused");
        ask("db-2", "select pg_wal_replay_resume()");
        assertThat(testbed.report("db-2").problem()).isEmpty();

        raiseLimitsAndWrite(first);
        assertThat(testbed.report("db-2").problem())
                .startsWith("its replay is paused")
                .contains("pg_wal_replay_resume()");
        var _ = testbed.ask("db-2", "select pg_wal_replay_resume()"); // may end before it answers
        testbed.await("the replica has ended", () -> !second.running());
        follows("db-2", "db-1");

        assertThat(testbed.reads("db-2", "after the pause")).isTrue();
        assertThat(testbed.report("db-2").problem()).isEmpty();
    }

    @Test
    void aReplicaWithLowerLimitsIsPromotedAtTheSecondAttemptWithAllCommitsAndAnotherFollowsIt() throws Exception {
        var first = primary("db-2", "db-3");
        var second = testbed().server("db-2");
        var third = testbed().server("db-3");
        ask("db-2", "alter system set max_worker_processes = 12");
        ask("db-3", "alter system set max_worker_processes = 12");
        raiseLimitsAndWrite(first);
        awaitAnswer("db-3", "select pg_is_wal_replay_paused()", "t");
        testbed().kill("db-1");

        // epoch 4 skips two timelines, whose reservation must not prevent the next start
        assertThatThrownBy(() -> promote("db-2", 4)).isInstanceOf(IOException.class);
        testbed().await("the replica has ended", () -> !second.running());
        second.start();
        awaits(second, look -> look.recovering());
        promote("db-2", 4);

        assertThat(testbed().reads("db-2", "after the pause")).isTrue();
        assertThat(ask("db-2", "show max_worker_processes")).isEqualTo("12");

        // as the agent treats a replica that does not stream
        third.stop(true);
        third.rewind(testbed().host("db-2"));
        third.configure(told(4, "db-2", List.of(), Map.of()), testbed().host("db-2"));
        third.start();
        testbed().await("the first start has failed", () -> !third.running());
        follows("db-3", "db-2");
        assertThat(testbed().write("db-2", "after the failover")).isTrue();
        awaitAnswer("db-3", "select count(*) from lines", "2");
    }

    /** Restarts the primary with higher limits, and writes a line that db-2 receives and does not replay. */
    private void raiseLimitsAndWrite(Server first) throws Exception {
        for (String limit : List.of(
                "max_connections = 200",
                "max_prepared_transactions = 5",
                "max_locks_per_transaction = 70",
                "max_wal_senders = 21",
                "max_worker_processes = 9")) {
            ask("db-1", "alter system set " + limit);
        }
        first.stop(true);
        first.start();
        awaits(first, look -> !look.recovering());
        assertThat(testbed().write("db-1", "after the pause")).isTrue();
        long end = first.look().orElseThrow().received();
        awaits(testbed().server("db-2"), look -> look.streaming() && look.received() >= end);
        awaitAnswer("db-2", "select pg_is_wal_replay_paused()", "t");
        assertThat(testbed().reads("db-2", "after the pause")).isFalse();
    }

    private String ask(String instance, String sql) throws Exception {
        return ((RealTestbed) testbed()).ask(instance, sql).orElseThrow();
    }

    private void awaitAnswer(String instance, String sql, String answer) {
        testbed().await(instance + " answers " + answer + " to " + sql, () -> {
            try {
                return ((RealTestbed) testbed()).ask(instance, sql).equals(Optional.of(answer));
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void aClientNeedsThePassword() throws Exception {
        primary();
        var testbed = (RealTestbed) testbed();
        assertThat(testbed.ask("db-1", "alter user postgres password 'another'"))
                .isPresent();

        assertThat(testbed.ask("db-1", "select 1")).isEmpty();
    }

    @Test
    void aCopyFromAFrozenServerEndsWhenItIsNoLongerNeededAndTheServerIsKilled() throws Exception {
        var first = primary();
        var second = testbed().server("db-2");
        Command.signal(
                "STOP",
                Files.readAllLines(folder.resolve("db-1/data/postmaster.pid")).get(0));
        second.transferWhile(() -> false);

        assertThatThrownBy(() -> second.copy(testbed().host("db-1"))).hasMessageContaining("the primary has changed");
        assertThat(second.empty()).isTrue();
        assertThat(first.tryClient(true)).isEqualTo("PostgreSQL does not answer");
        assertThat(first.running()).isFalse();
    }

    /** The model keeps the whole log, so this is about real slots only. */
    @Test
    void theLogForAReplicaIsKeptBeforeItConnectsForTheFirstTime() throws Exception {
        primary().keepFor(List.of("db-2"));
        assertThat(((RealTestbed) testbed())
                        .ask("db-1", "select slot_name, restart_lsn is not null from pg_replication_slots"))
                .contains("db_2|t");
    }
}
