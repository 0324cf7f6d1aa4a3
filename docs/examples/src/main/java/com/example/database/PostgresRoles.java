package com.example.database;

import com.example.database.DatabaseOperator.Role;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import java.sql.SQLException;
import java.util.Map;

/** The roles of a PostgreSQL server. The comment of a role is its owner key. */
final class PostgresRoles implements ExternalClient<Role> {
    private static final String GROUPS = """
            SELECT pg_get_userbyid(roleid) FROM pg_auth_members WHERE pg_get_userbyid(member) = ?""";

    private static final String ROLES_WITH_COMMENT = """
            SELECT rolname, rolconnlimit, array_to_string(
                array(SELECT DISTINCT pg_get_userbyid(roleid) FROM pg_auth_members WHERE member = r.oid AND rolcanlogin), ',')
            FROM pg_roles r WHERE shobj_description(oid, 'pg_authid') = ?""";

    // region external-client
    @Override
    public Map<String, Role> list(ExternalCall call) throws Exception {
        try (var sql = Sql.connect(call)) {
            return sql.query(ROLES_WITH_COMMENT, row -> new Role(row.getString(3), row.getInt(2)), call.owner());
        }
    }

    @Override
    public void create(ExternalCall call, String name, Role wanted) throws Exception {
        try (var sql = Sql.connect(call)) {
            sql.run("CREATE ROLE %I", Sql.checkName(name));
            sql.run("COMMENT ON ROLE %I IS %L", name, call.owner());
            configure(sql, name, wanted);
            sql.commit();
        }
    }

    @Override
    public void update(ExternalCall call, String name, Role wanted) throws Exception {
        try (var sql = Sql.connect(call)) {
            configure(sql, name, wanted);
            sql.commit();
        }
    }

    @Override
    public void delete(ExternalCall call, String name) throws Exception {
        try (var sql = Sql.connect(call)) {
            sql.runAlone("DROP ROLE IF EXISTS %I", name);
        }
    }
    // endregion

    @Override
    public void setPassword(ExternalCall call, String name) throws Exception {
        try (var sql = Sql.connect(call)) {
            sql.setPassword(name, call.password());
            sql.commit();
        }
    }

    private static void configure(Sql sql, String name, Role wanted) throws SQLException {
        sql.run("ALTER ROLE %I CONNECTION LIMIT " + wanted.connections(), name);
        for (String group : sql.query(GROUPS, _ -> "", name).keySet()) {
            sql.run("REVOKE %I FROM %I", group, name);
        }
        if (!wanted.memberOf().isEmpty()) {
            sql.run("GRANT %I TO %I", wanted.memberOf(), name);
            sql.run("ALTER ROLE %I LOGIN", name);
            // new tables then belong to the group, so the user can be replaced
            sql.run("ALTER ROLE %I SET role = %L", name, wanted.memberOf());
        }
    }
}
