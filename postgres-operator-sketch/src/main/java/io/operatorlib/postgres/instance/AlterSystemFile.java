package io.operatorlib.postgres.instance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file in which PostgreSQL keeps the values of {@code ALTER SYSTEM}. The agent edits it only to keep failovers working. */
final class AlterSystemFile {
    private static final Logger LOG = LoggerFactory.getLogger(AlterSystemFile.class);

    /** A line with which commits may not wait for a standby. PostgreSQL keeps the user's spelling, such as {@code 'No'}. */
    private static final Pattern ENDS_WAIT = Pattern.compile(
            "synchronous_standby_names |synchronous_commit = '(?!(on|true|yes|1|remote_write|remote_apply)')",
            Pattern.CASE_INSENSITIVE);

    /** A limit that must not be lower on a replica than on its primary, as {@code pg_controldata} prints it. */
    private static final Pattern LIMIT = Pattern.compile("(max_\\w+) setting: +(\\d+)");

    private final Path data;
    private final Path file;
    private final Programs programs;

    AlterSystemFile(Path data, Programs programs) {
        this.data = data;
        this.file = data.resolve("postgresql.auto.conf");
        this.programs = programs;
    }

    /**
     * Undoes an {@code ALTER SYSTEM} after which commits would not wait for a standby, although a failover relies on that.
     *
     * @return whether the file has changed
     */
    boolean resetSynchronousSettings() throws IOException {
        var lines = read();
        if (!lines.removeIf(line -> ENDS_WAIT.matcher(line).lookingAt())) {
            return false;
        }
        LOG.warn("undoing ALTER SYSTEM: to let commits go on without a standby, set spec.synchronous to false");
        write(lines);
        return true;
    }

    /**
     * Raises the limits of a stopped replica, such as {@code max_connections}, to those with which the primary wrote the log.
     * With lower ones, the replica can neither start nor be promoted. The values go into this file, where a new copy of the
     * primary's data would have them too.
     */
    void raiseLimits() {
        try {
            var limit = LIMIT.matcher(programs.output("pg_controldata -D " + data));
            while (limit.find()) {
                raise(limit.group(1).replace("_xact", "_transaction"), Integer.parseInt(limit.group(2)));
            }
        } catch (IOException e) {
            // an image may lack pg_controldata, and the next start may succeed anyway
            LOG.warn("the limits cannot be compared with those of the primary problem=\"{}\"", e.getMessage());
        }
    }

    private void raise(String name, int needed) throws IOException {
        boolean lower = programs.output("postgres -D " + data + " -C " + name)
                .lines()
                .anyMatch(line -> line.matches("\\d+") && Integer.parseInt(line) < needed);
        if (lower) {
            LOG.warn("raising a limit to that of the primary parameter={} value={}", name, needed);
            var lines = read();
            lines.removeIf(line -> line.startsWith(name + " "));
            lines.add(name + " = '" + needed + "'");
            write(lines);
        }
    }

    private List<String> read() throws IOException {
        return new ArrayList<>(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
    }

    private void write(List<String> lines) throws IOException {
        Path next = Files.write(data.resolveSibling("auto.new"), lines, StandardCharsets.ISO_8859_1);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
