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
 *
 * <p>A database that an administrator has renamed keeps its comment, but has no role of its name. It is not listed, because the library
 * would drop it with the resource, and the last backup would not have it.
 */
final class PostgresCatalogs implements ExternalClient<Catalog> {
    private static final String DATABASES_WITH_COMMENT = """
            SELECT datname, pg_get_userbyid(datdba), datallowconn, d.oid
            FROM pg_database d JOIN pg_roles r ON rolname = datname
            WHERE ? IN (shobj_description(d.oid, 'pg_database'),
                CASE WHEN datdba = r.oid THEN shobj_description(r.oid, 'pg_authid') END)""";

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
