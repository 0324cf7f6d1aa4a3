package com.example.database;

import io.operatorlib.ActionRejectedException;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.RetryAfterException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.postgresql.PGConnection;

/** A connection to PostgreSQL for one call. Its statements form a transaction, which ends with {@link #commit}. */
record Sql(Connection connection) implements AutoCloseable {
    /** PostgreSQL would cut a longer name, and two objects could then get the same one. */
    private static final int LONGEST_NAME = 63;

    private static final String TOO_MANY_CONNECTIONS = "53300";

    interface RowReader<V> {
        V read(ResultSet row) throws SQLException;
    }

    static Sql connect(ExternalCall call) throws SQLException, InterruptedException {
        String url = call.credential("url");
        // the driver's parameters can load classes and read the operator's files
        if (!url.matches("jdbc:postgresql://[^?]+(\\?sslmode=[a-z-]+)?")) {
            throw new SQLException("the url in the Secret "
                    + call.spec(DatabaseOperator.DatabaseSpec.class).server()
                    + " must look like jdbc:postgresql://HOST:PORT/postgres, with no parameter but sslmode");
        }
        String seconds = Long.toString(Math.max(1, call.beginRequest().toSeconds()));
        var settings = new Properties();
        settings.putAll(Map.of(
                "user", call.credential("user"), "password", call.credential("password"), "socketTimeout", seconds));
        try {
            Connection connection = DriverManager.getConnection(url, settings);
            connection.setAutoCommit(false);
            return new Sql(connection);
        } catch (SQLException e) {
            if (TOO_MANY_CONNECTIONS.equals(e.getSQLState())) {
                throw new RetryAfterException(Duration.ofSeconds(1), String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    static String checkName(String name) {
        if (name.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) {
            throw new ActionRejectedException(
                    "NameTooLong", "a name in PostgreSQL has at most " + LONGEST_NAME + " bytes");
        }
        return name;
    }

    /** The rows of a query, by their first column. */
    <V> Map<String, V> query(String query, RowReader<V> reader, String... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            var values = new TreeMap<String, V>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    values.put(rows.getString(1), reader.read(rows));
                }
            }
            return values;
        }
    }

    /** Runs a statement that cannot have parameters. The server quotes each text: {@code %I} as a name, and {@code %L} as a value. */
    void run(String template, String... texts) throws SQLException {
        String[] parameters =
                Stream.concat(Stream.of(template), Stream.of(texts)).toArray(String[]::new);
        var formatted = query("SELECT format(?" + ", ?::text".repeat(texts.length) + ")", _ -> "", parameters);
        try (var statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(formatted.keySet().iterator().next());
        }
    }

    /** Runs a statement that cannot be in a transaction. */
    void runAlone(String template, String... texts) throws SQLException {
        connection.setAutoCommit(true);
        run(template, texts);
        connection.setAutoCommit(false);
    }

    /** Sends only a hash, so the password reaches no log of the server. */
    void setPassword(String role, String password) throws SQLException {
        connection.unwrap(PGConnection.class).alterUserPassword(role, password.toCharArray(), "scram-sha-256");
    }

    void commit() throws SQLException {
        connection.commit();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
