package io.operatorlib.docs.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import testsupport.Await;

/** A reader who runs the commands of a page, in a new folder and with a new home. */
final class Reader implements AutoCloseable {
    /** The longest wait for a command, on a busy machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final Duration LOOK = Duration.ofMillis(50);

    /** Environment variables that exist before the first command. */
    private static final String[] FROM_MACHINE = {
        "PATH", "JAVA_HOME", "LANG", "ETCD_BIN_DIR", "OPERATORLIB_CACHE", "http_proxy", "https_proxy", "no_proxy"
    };

    private final Path clone;
    private final Path logs;
    private final List<String> prefix;
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, Terminal> terminals = new LinkedHashMap<>();
    private final Terminal terminal;
    private int opened;

    /**
     * Starts without a terminal.
     *
     * @param place an empty folder, for the reader's home and the logs
     * @param folder the working folder
     * @param clone the folder of the project
     * @param more more environment variables
     * @param prefix the command that starts the shell of each terminal
     */
    Reader(Path place, Path folder, Path clone, Map<String, String> more, List<String> prefix) throws IOException {
        this.prefix = prefix;
        this.clone = clone;
        this.logs = Files.createDirectories(place.resolve("logs"));
        Path home = Files.createDirectories(place.resolve("home"));
        for (String name : FROM_MACHINE) {
            var value = System.getenv(name);
            if (value != null) {
                environment.put(name, value);
            }
        }
        // java is the one that Maven uses, even if JAVA_HOME and PATH disagree on this machine
        String java = Path.of(System.getProperty("java.home"), "bin").toString();
        environment.merge("PATH", java, (path, first) -> first + File.pathSeparator + path);
        environment.put("HOME", home.toString());
        environment.put("TERM", "dumb");
        environment.putAll(more);
        this.terminal = terminal("main", Files.createDirectories(folder));
    }

    private Terminal terminal(String name, Path folder) throws IOException {
        return new Terminal(logs.resolve(name + "-" + opened++ + ".log"), folder, environment, prefix);
    }

    void follow(Page page) throws IOException, InterruptedException {
        for (Page.Action action : page.actions()) {
            switch (action) {
                case Page.Type type -> type(type);
                case Page.Start start -> {
                    end(start.terminal());
                    start(start);
                }
                case Page.End(String name) -> end(name);
                case Page.Write(String path, String text) ->
                    Files.writeString(terminal.folder().resolve(path), text);
                case Page.Edit(String path, String before, String after) -> {
                    Path file = terminal.folder().resolve(path);
                    String text = Files.readString(file);
                    assertThat(text).containsOnlyOnce(before);
                    Files.writeString(file, text.replace(before, after));
                }
                case Page.InClone(String commands) -> {
                    try (var there = terminal("clone", clone)) {
                        assertThat(there.run(commands, PATIENCE.multipliedBy(5)))
                                .as("%s%s", commands, there.printed())
                                .isZero();
                    }
                }
            }
        }
    }

    private void type(Page.Type type) throws IOException, InterruptedException {
        int before = terminal.printed().length();
        int code = terminal.run(type.commands(), PATIENCE);
        var raw = terminal.printed().substring(before);
        if (type.output() == null) {
            assertThat(code).as("%s%s", type.commands(), raw).isZero();
            return;
        }
        var printed = Printed.of(raw);
        var shown = Printed.of(type.output());
        if (!printed.is(shown)) {
            assertThat(printed.toString())
                    .as("what is printed by %s", type.commands())
                    .isEqualTo(shown.toString());
        }
    }

    private void end(String name) throws IOException {
        var old = terminals.remove(name);
        if (old != null) {
            old.close();
        }
    }

    private void start(Page.Start start) throws IOException, InterruptedException {
        var fresh = terminal(start.terminal(), terminal.folder());
        terminals.put(start.terminal(), fresh);
        fresh.type(start.commands());
        var shown = Printed.of(start.output());
        Await.within(PATIENCE)
                .every(LOOK)
                .showing(fresh::printed)
                .untilPresent(
                        "the output of " + start.commands(),
                        () -> Optional.of(Printed.of(fresh.printed())).filter(printed -> printed.has(shown)));
    }

    /** Closes every terminal, the last one first. */
    @Override
    public void close() throws IOException {
        terminal.close();
        var opened = new ArrayList<>(terminals.values());
        Collections.reverse(opened);
        for (Terminal each : opened) {
            each.close();
        }
    }
}
