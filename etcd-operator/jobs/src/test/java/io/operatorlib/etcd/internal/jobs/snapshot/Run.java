package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.etcd.EtcdOperator;
import io.operatorlib.etcd.internal.jobs.SnapshotCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import testsupport.Command;

/** A call of the command, and the JSON line that it printed. */
public record Run(int exitCode, JsonObject result) {
    public static Run snapshot(String... arguments) {
        return snapshot(Map.of(), arguments);
    }

    public static Run snapshot(Map<String, String> environment, String... arguments) {
        return snapshot(environment, new Progress(), arguments);
    }

    public static Run snapshot(Map<String, String> environment, Progress progress, String... arguments) {
        var out = new ByteArrayOutputStream();
        int exitCode = SnapshotCommand.run(
                List.of(arguments), environment, progress, new PrintStream(out), Path.of("/no/termination-log"));
        return new Run(
                exitCode,
                JsonParser.parseString(out.toString(StandardCharsets.UTF_8)).getAsJsonObject());
    }

    public String text(String field) {
        return result.get(field).getAsString();
    }

    public long number(String field) {
        return result.get(field).getAsLong();
    }

    public boolean verified() {
        return result.get("verified").getAsBoolean();
    }

    public String reason() {
        return result.has("reason") ? text("reason") : "success: " + result;
    }

    /** Runs the command in a process of its own, which the first words start. */
    public static Run inProcess(List<String> launcher, String... arguments) throws IOException, InterruptedException {
        var process = Command.of(launcher, Command.JAVA, "-cp", System.getProperty("java.class.path"))
                .with(EtcdOperator.class.getName(), "snapshot", arguments)
                .inheritErrors()
                .run();
        return new Run(
                process.exitCode(), JsonParser.parseString(process.output()).getAsJsonObject());
    }
}
