package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
