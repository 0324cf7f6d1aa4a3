package com.example.database;

import com.example.database.DatabaseOperator.Catalog;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import java.util.Map;

/**
 * The databases of a PostgreSQL server. The comment of a database is its owner key.
 *
 * <p>No transaction can both create a database and comment on it, and the application may overwrite the comment. So a database is also
 * recognized by the comment of its role, which has the same name. A new database is closed until an update has set its permissions.
 */
final class PostgresCatalogs implements ExternalClient<Catalog> {
    private static final String DATABASES_WITH_COMMENT = """
            SELECT datname, pg_get_userbyid(datdba), datallowconn, oid FROM pg_database
            WHERE ? IN (shobj_description(oid, 'pg_database'),
                CASE WHEN datname = pg_get_userbyid(datdba) THEN shobj_description(datdba, 'pg_authid') END)""";

    @Override
    public Map<String, Catalog> list(ExternalCall call) throws Exception {
        try (var sql = Sql.connect(call)) {
            return sql.query(
                    DATABASES_WITH_COMMENT,
                    row -> new Catalog(row.getString(2), row.getBoolean(3), row.getLong(4)),
                    call.owner());
        }
    }

    @Override
    public void create(ExternalCall call, String name, Catalog wanted) throws Exception {
        try (var sql = Sql.connect(call)) {
            sql.runAlone("CREATE DATABASE %I OWNER %I ALLOW_CONNECTIONS false", Sql.checkName(name), wanted.owner());
        }
    }

    @Override
    public void update(ExternalCall call, String name, Catalog wanted) throws Exception {
        try (var sql = Sql.connect(call)) {
            sql.run("COMMENT ON DATABASE %I IS %L", name, call.owner());
            sql.run("ALTER DATABASE %I OWNER TO %I", name, wanted.owner());
            sql.run("REVOKE ALL ON DATABASE %I FROM PUBLIC", name);
            sql.run("ALTER DATABASE %I ALLOW_CONNECTIONS " + wanted.open(), name);
            sql.commit();
        }
    }

    @Override
    public void delete(ExternalCall call, String name) throws Exception {
        try (var sql = Sql.connect(call)) {
            sql.runAlone("DROP DATABASE IF EXISTS %I WITH (FORCE)", name);
        }
    }
}
