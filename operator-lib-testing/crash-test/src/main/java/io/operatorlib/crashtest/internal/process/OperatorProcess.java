package io.operatorlib.crashtest.internal.process;

import io.operatorlib.crashtest.internal.isolation.Namespaces;
import io.operatorlib.crashtest.internal.scenario.Launch;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The operator of one run. It has a home folder of its own and almost none of the user's variables. Thread-safe. */
public final class OperatorProcess implements RunningOperator {
    /** Programs need these to start, and none is a credential. */
    private static final Set<String> INHERITED = Set.of("PATH", "LANG", "LC_ALL", "TZ", "JAVA_HOME");

    /** The same for Windows, in any case of letters. Without the first, a program cannot open a socket. */
    private static final Set<String> INHERITED_ON_WINDOWS =
            Set.of("SYSTEMROOT", "SYSTEMDRIVE", "WINDIR", "COMSPEC", "PATH", "PATHEXT");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(kubeconfig|port)}");

    /** The end of the log that a report keeps. */
    static final int LOG_BYTES = 64 << 10;

    private final Launch launch;
    private final OperatorPod pod;
    private final Path home;
    private final Path kubeconfig;
    private final Path log;
    private final OutputStream output = ThreadOutput.destination();
    private @Nullable ProcessTree tree;
    private int starts;
    private boolean exitSeen;
    private volatile boolean hasWorked;

    /** @param folder readable by the user only */
    public OperatorProcess(Launch launch, OperatorPod pod, Path folder, String kubeconfigText) throws IOException {
        this.launch = launch;
        this.pod = pod;
        this.home = folder.resolve("home");
        this.kubeconfig =
                Files.writeString(Files.createDirectories(home.resolve(".kube")).resolve("config"), kubeconfigText);
        this.log = Files.createFile(folder.resolve("operator.log"));
    }

    @Override
    public synchronized void start() throws IOException {
        pod.refresh();
        exitSeen = false;
        var program = new Subprocess().in(launch.directory()).log(log);
        Map<String, String> environment = program.environment();
        Path temporary = pod.temporaryFolder(home);
        isolate(environment, home, temporary);
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
        environment.putAll(pod.variables());
        launch.environment().forEach((name, value) -> environment.put(name, fill(value)));
        // the JVM takes the home folder from the password file, not from HOME
        addJavaProperty(environment, "user.home", home);
        if (launch.test() != null) {
            // a killed JVM does not delete its temporary files, and ignores TMPDIR
            addJavaProperty(environment, "java.io.tmpdir", temporary);
        }
        environment.put("KUBECONFIG", kubeconfig.toString());
        Files.writeString(log, "--- crash-test starts the operator ---\n", StandardOpenOption.APPEND);
        tree = new ProcessTree(
                program, pod.command(launch.command().stream().map(this::fill).toList(), environment));
        starts++;
    }

    /** A value that the user or the manifest gives comes later, and wins. */
    private static void addJavaProperty(Map<String, String> environment, String name, Path value) {
        environment.merge("JAVA_TOOL_OPTIONS", "\"-D" + name + "=" + value + "\"", (given, ours) -> ours + " " + given);
    }

    /** Removes the user's variables, and names the operator's own folders. */
    static void isolate(Map<String, String> environment, Path home, Path temporary) {
        boolean windows = home.getFileSystem().getSeparator().equals("\\");
        environment
                .keySet()
                .removeIf(name -> !INHERITED.contains(name)
                        && !(windows && INHERITED_ON_WINDOWS.contains(name.toUpperCase(Locale.ROOT))));
        environment.put("HOME", home.toString());
        environment.put("TMPDIR", temporary.toString());
        if (windows) {
            environment.put("USERPROFILE", home.toString());
            environment.put("TEMP", temporary.toString());
            environment.put("TMP", temporary.toString());
        }
    }

    @Override
    public synchronized int starts() {
        return starts;
    }

    /** Notes that the operator has listed, watched or written something, so it has found the API server. */
    public void noteWork() {
        hasWorked = true;
    }

    public boolean hasWorked() {
        return hasWorked;
    }

    /**
     * Starts the operator again with the account of a pod. It does not get that at once, because some clients then prefer
     * the cluster's DNS name to the kubeconfig.
     */
    private OptionalInt retryAsPod(OptionalInt code) throws IOException {
        if (launch.namespaces().get().isEmpty()) {
            String advice =
                    "--- the operator has only KUBECONFIG, not the in-cluster configuration. " + Namespaces.ADVICE;
            Files.writeString(log, advice + " ---\n", StandardOpenOption.APPEND);
            return code;
        }
        kill();
        Files.writeString(log, "--- crash-test adds the in-cluster configuration ---\n", StandardOpenOption.APPEND);
        pod.open();
        start();
        return OptionalInt.empty();
    }

    private String fill(String text) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(match ->
                        match.group(1).equals("port") ? freePort() : Matcher.quoteReplacement(kubeconfig.toString()));
    }

    private static String freePort() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return Integer.toString(socket.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized boolean started() {
        return tree != null;
    }

    /** The exit code, if it has exited by itself. One that fails before any work gets a second chance first. */
    @Override
    public synchronized OptionalInt exitCode() {
        OptionalInt code = tree == null ? OptionalInt.empty() : tree.exitCode();
        if (code.orElse(0) == 0 || hasWorked || pod.opened() || exitSeen) {
            return code;
        }
        exitSeen = true;
        try {
            return retryAsPod(code);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized boolean busy() {
        return tree != null && tree.busy();
    }

    /** Kills the operator and its children. */
    @Override
    public synchronized void kill() {
        if (tree != null) {
            tree.kill();
            tree = null;
        }
    }

    @Override
    public String log() throws IOException {
        try (var in = Files.newInputStream(log)) {
            long omitted = Math.max(0, Files.size(log) - LOG_BYTES);
            in.skipNBytes(omitted);
            return (omitted > 0 ? "..." : "") + new String(in.readNBytes(LOG_BYTES), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() throws IOException {
        kill();
        try (var in = new FileInputStream(log.toFile())) { // unlike a channel, it works after an interrupt
            in.transferTo(output);
        }
    }
}
