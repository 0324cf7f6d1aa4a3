package io.operatorlib.postgres.instance;

import io.operatorlib.postgres.InstanceState;
import java.util.List;
import java.util.stream.Collectors;

/** The SQL statements of the instance manager. Each is safe to repeat. */
final class Sql {
    /** The timeline that a primary is writing. */
    private static final String TIMELINE = "('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int";

    /**
     * Returns {@link InstanceState.Data} and {@code replayPaused} as JSON. After a start, a replica replays its own log, and
     * then asks for more; only from then on there is a position that it has received.
     */
    static final String STATE = """
            select json_build_object('recovering', r, 'system', (select system_identifier::text from pg_control_system()),
              'timeline', case when r then greatest(timeline_id,
                (select ('x' || max(substr(name, 1, 8)))::bit(32)::int from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'))
                else %s end,
              'received', case when not r then pg_current_wal_lsn() - '0/0' when pg_last_wal_receive_lsn() is null then 0
                else greatest(pg_last_wal_receive_lsn(), coalesce(pg_last_wal_replay_lsn(), '0/0')) - '0/0' end,
              'told', coalesce(latest_end_lsn - '0/0', 0), 'streaming', coalesce(status = 'streaming', false),
              'replayPaused', case when r then pg_is_wal_replay_paused() else false end,
              'pendingRestart', exists(select from pg_settings where pending_restart),
              'synchronous', current_setting('synchronous_standby_names'))
            from pg_is_in_recovery() r cross join pg_control_checkpoint() left join pg_stat_wal_receiver on true""".formatted(TIMELINE);

    /** Tells whether the server is a primary whose control file names the timeline that it is writing. */
    static final String FOLLOWABLE =
            "select not pg_is_in_recovery() and timeline_id = " + TIMELINE + " from pg_control_checkpoint()";

    /** The role of the agent. It has no password, so only a process in the pod can use it. */
    static final String AGENT = "operator_agent";

    /** The role of users. The agent uses it until its own role exists. */
    static final String SUPERUSER = "postgres";

    /** Creates the agent's role on a primary, and returns the role that the agent can use. */
    static final String AGENT_ROLE = """
            do $$ begin
              if not pg_is_in_recovery() and not exists (select from pg_roles where rolname = '%1$s') then
                create role %1$s login superuser;
              end if;
            end $$;
            select coalesce((select rolname from pg_roles where rolname = '%1$s' and rolcanlogin and rolsuper), '%2$s')""".formatted(AGENT, SUPERUSER);

    /** Fails where clients cannot write, and changes nothing. */
    static final String EMPTY_WRITE = "set lock_timeout = '2s'; delete from pg_catalog.pg_seclabel where false";

    private Sql() {}

    /** Creates the read-only user with which replicas copy, stream and rewind, or sets its password again. */
    static String replicator(String password) {
        return """
                do $$ begin
                  if not exists (select from pg_roles where rolname = 'replicator') then
                    create role replicator login replication;
                  end if;
                end $$;
                alter role replicator password '%s';
                grant execute on function pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean),
                  pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) to replicator""".formatted(password.replace("'", "''"));
    }

    /**
     * Creates a replication slot for each replica, and drops all others. A slot keeps the log that its replica has not
     * received yet, from the start: the replica copies the data first. One that keeps nothing, because the replica was away
     * for too long, is replaced, or else the replica could not stream even with a new copy.
     */
    static String slots(List<String> replicas) {
        String names = replicas.stream()
                .map(name -> "'" + slot(name) + "'")
                .collect(Collectors.joining(", ", "array[", "]::text[]"));
        return "select pg_drop_replication_slot(slot_name) from pg_replication_slots"
                + " where slot_type = 'physical' and not temporary and not active"
                + " and (restart_lsn is null or slot_name <> all(" + names + "));"
                + " select pg_create_physical_replication_slot(name, true) from unnest(" + names
                + ") name where name not in (select slot_name from pg_replication_slots)";
    }

    static String slot(String instance) {
        return instance.replace('-', '_');
    }
}
