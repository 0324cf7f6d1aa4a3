package io.operatorlib.internal.kube.config;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs the program that {@code exec} names in a kubeconfig, and reads the credentials that it prints. Its error output
 * appears in that of this process.
 */
final class CredentialPlugin {
    /** Long enough for a slow identity provider. */
    private static final Duration LONGEST_RUN = Duration.ofMinutes(1);

    /** Time for a person to log in. */
    private static final Duration LONGEST_LOGIN = Duration.ofMinutes(5);

    /** Many times a chain of certificates with a key and a token. */
    private static final int LARGEST_OUTPUT = 1024 * 1024;

    private static final String GROUP = "client.authentication.k8s.io/";
    private static final List<String> VERSIONS = List.of(GROUP + "v1", GROUP + "v1beta1");
    private static final List<String> MODES = List.of("Never", "IfAvailable", "Always");

    private final Settings settings;
    private final JsonObject cluster;
    private final Executor threads;

    /**
     * How to run the program.
     *
     * @param place the place of {@code exec} in the kubeconfig, for messages
     * @param command the program, and its arguments
     * @param environment additional variables
     * @param apiVersion the version of the format that it prints
     * @param wantsCluster whether it is told for which cluster the credentials are
     * @param mode whether it reads the terminal
     * @param installHint what the user reads if the program is missing
     */
    record Settings(
            String place,
            List<String> command,
            Map<String, String> environment,
            String apiVersion,
            boolean wantsCluster,
            String mode,
            String installHint) {

        static Settings of(Fields exec) {
            String command = exec.text("command");
            if (command.isEmpty()) {
                throw exec.refused("command", "is missing");
            }
            // a name without a separator is searched in PATH
            boolean path = command.contains("/") || command.contains(File.separator);
            var line = new ArrayList<String>();
            line.add(path ? String.valueOf(exec.path("command").orElseThrow()) : command);
            line.addAll(exec.texts("args"));
            var environment = new LinkedHashMap<String, String>();
            for (Fields variable : exec.objects("env")) {
                if (variable.text("name").isEmpty()) {
                    throw exec.refused("env", "a variable has no name");
                }
                environment.put(variable.text("name"), variable.text("value"));
            }
            String version = exec.text("apiVersion");
            if (!VERSIONS.contains(version)) {
                throw exec.refused("apiVersion", "has to be one of " + VERSIONS + ", not \"" + version + "\"");
            }
            String mode = exec.text("interactiveMode");
            if (mode.isEmpty() && version.endsWith("/v1beta1")) {
                mode = "IfAvailable";
            }
            if (!MODES.contains(mode)) {
                throw exec.refused("interactiveMode", "has to be one of " + MODES + ", not \"" + mode + "\"");
            }
            return new Settings(
                    exec.place(),
                    List.copyOf(line),
                    environment,
                    version,
                    exec.flag("provideClusterInfo"),
                    mode,
                    exec.text("installHint"));
        }
    }

    /**
     * The credentials that the program has printed.
     *
     * @param token the bearer token; empty for none
     * @param certificate the client certificate in PEM; empty for none
     * @param key its key in PEM
     * @param expiry the end of their validity
     */
    record Issued(String token, String certificate, String key, Instant expiry) {
        /** Does not show the secrets. */
        @Override
        public String toString() {
            return "Issued[until " + expiry + "]";
        }
    }

    /** @param cluster what the program is told about the cluster */
    CredentialPlugin(Settings settings, JsonObject cluster, Executor threads) {
        this.settings = settings;
        this.cluster = cluster;
        this.threads = threads;
    }

    Issued run() throws IOException, InterruptedException {
        boolean terminal = !settings.mode().equals("Never") && terminal();
        if (settings.mode().equals("Always") && !terminal) {
            throw problem("interactiveMode: is Always, but this process has no terminal");
        }
        var builder = new ProcessBuilder(settings.command()).redirectError(Redirect.INHERIT);
        builder.environment().putAll(settings.environment());
        builder.environment().put("KUBERNETES_EXEC_INFO", request(terminal).toString());
        if (terminal) {
            builder.redirectInput(Redirect.INHERIT);
        }
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            String hint = settings.installHint().isEmpty() ? "" : "; " + settings.installHint();
            throw new IOException(settings.place() + "command: " + e.getMessage() + hint, e);
        }
        try {
            process.getOutputStream().close();
            byte[] output = output(process.getInputStream(), terminal ? LONGEST_LOGIN : LONGEST_RUN);
            int code = process.waitFor(); // its output has ended
            if (code != 0) {
                throw problem("command: " + settings.command().get(0) + " ended with the exit code " + code);
            }
            return issued(new String(output, StandardCharsets.UTF_8));
        } finally {
            process.destroyForcibly();
        }
    }

    /** From Java 22 on, a process without a terminal has a console, too. */
    @SuppressWarnings("SystemConsoleNull")
    private static boolean terminal() {
        Console console = System.console();
        try {
            return console != null
                    && Boolean.TRUE.equals(Console.class.getMethod("isTerminal").invoke(console));
        } catch (NoSuchMethodException _) {
            return true;
        } catch (ReflectiveOperationException _) {
            return false;
        }
    }

    private JsonObject request(boolean interactive) {
        var spec = new JsonObject();
        spec.addProperty("interactive", interactive);
        if (settings.wantsCluster()) {
            spec.add("cluster", cluster);
        }
        var request = new JsonObject();
        request.addProperty("apiVersion", settings.apiVersion());
        request.addProperty("kind", "ExecCredential");
        request.add("spec", spec);
        return request;
    }

    /** Reads in another thread, because a thread that reads from a process cannot be interrupted. */
    private byte[] output(InputStream stream, Duration longest) throws IOException, InterruptedException {
        var reading = new FutureTask<>(() -> stream.readNBytes(LARGEST_OUTPUT));
        threads.execute(reading);
        try {
            return reading.get(longest.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw problem("command: " + settings.command().get(0) + " has not ended after " + longest);
        } catch (ExecutionException e) {
            throw problem("command: its output cannot be read: " + e.getCause());
        }
    }

    /** Reads what the program has printed. */
    Issued issued(String output) throws IOException {
        JsonObject reply;
        try {
            reply = Json.parse(output);
        } catch (CodecException _) {
            throw problem("command: it did not print an ExecCredential as JSON"); // the cause might show a secret
        }
        String version = Json.text(reply, "apiVersion");
        if (!version.equals(settings.apiVersion())) {
            throw problem("apiVersion: the plugin answers with " + version + "; write that version here");
        }
        String token = Json.text(reply, "status", "token");
        String certificate = Json.text(reply, "status", "clientCertificateData");
        String key = Json.text(reply, "status", "clientKeyData");
        if ((token.isEmpty() && certificate.isEmpty()) || certificate.isEmpty() != key.isEmpty()) {
            throw problem("command: it printed neither a token nor a client certificate with its key");
        }
        String expiry = Json.text(reply, "status", "expirationTimestamp");
        try {
            return new Issued(
                    token,
                    certificate,
                    key,
                    expiry.isEmpty()
                            ? Instant.MAX
                            : OffsetDateTime.parse(expiry).toInstant());
        } catch (DateTimeException _) {
            throw problem("command: it printed the expirationTimestamp " + expiry + ", which is no time");
        }
    }

    private IOException problem(String text) {
        return new IOException(settings.place() + text);
    }
}
