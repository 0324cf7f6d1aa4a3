package com.example.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.FreePorts;
import testsupport.OrdinaryUser;

/** A real PostgreSQL server on loopback. It runs as another user, because it refuses root. */
final class PostgresServer implements AutoCloseable {
    static final String ADMIN = "admin";

    private final int port;
    private final Path folder;
    private final Path programs;
    private final List<String> asUser;

    PostgresServer(Path folder) throws IOException {
        var user = new OrdinaryUser(folder);
        Files.writeString(folder.resolve("password"), ADMIN);
        this.folder = folder;
        this.port = FreePorts.pick();
        this.programs = user.sharePostgres();
        this.asUser = user.handOver();
        run(
                        "initdb",
                        "--no-sync",
                        "--no-locale",
                        "-E",
                        "UTF8",
                        "-U",
                        ADMIN,
                        "-A",
                        "scram-sha-256",
                        "--pwfile",
                        folder.resolve("password"))
                .successful();
        start();
    }

    void start() {
        run("pg_ctl", "start", "-l", folder.resolve("log"), "-o", "-F -h 127.0.0.1 -k '' -p " + port)
                .successful();
    }

    void stop() {
        run("pg_ctl", "stop", "-m", "immediate");
    }

    /** Stops or continues all processes of the server. While they are stopped, the kernel still accepts connections. */
    void freeze(boolean frozen) throws IOException {
        long postmaster = Long.parseLong(
                Files.readAllLines(folder.resolve("data/postmaster.pid")).get(0));
        Command.of("kill", frozen ? "-STOP" : "-CONT", postmaster).run().successful();
        // a backend may end before it gets the signal
        ProcessHandle.of(postmaster)
                .orElseThrow()
                .children()
                .forEach(child -> Command.of("kill", frozen ? "-STOP" : "-CONT", child.pid())
                        .run());
    }

    /** The connections that clients have open, as the kernel sees them. */
    long countConnections() throws IOException {
        var established = Pattern.compile("\\s*\\d+: (\\w+:\\w+) \\w+:%04X 01 .*".formatted(port));
        var sockets = new ArrayList<>(Files.readAllLines(Path.of("/proc/net/tcp")));
        if (Files.exists(Path.of("/proc/net/tcp6"))) {
            sockets.addAll(Files.readAllLines(Path.of("/proc/net/tcp6")));
        }
        return sockets.stream()
                .map(established::matcher)
                .filter(Matcher::matches)
                .map(socket -> socket.group(1))
                .distinct()
                .count();
    }

    private ChildProcess run(String program, Object... arguments) {
        return Command.of(asUser.toArray())
                .with(programs.resolve(program), "-D", folder.resolve("data"))
                .with(arguments)
                .in(folder)
                .run();
    }

    String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    List<String> ask(String sql) {
        return ask("postgres", ADMIN, ADMIN, sql);
    }

    /** Runs a statement, and returns the first column of its rows. */
    List<String> ask(String database, String user, String password, String sql) {
        try (var connection = DriverManager.getConnection(url(database), user, password);
                var statement = connection.createStatement()) {
            var values = new ArrayList<String>();
            if (statement.execute(sql)) {
                for (var rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        stop();
    }
}
