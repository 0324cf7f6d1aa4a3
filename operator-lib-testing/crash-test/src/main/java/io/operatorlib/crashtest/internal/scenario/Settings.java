package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Durations;
import io.operatorlib.internal.json.Json;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The values of a scenario file. Each method refuses a value of the wrong type.
 *
 * @param directory the base of relative paths
 * @param environment the variables of this process
 */
record Settings(JsonObject values, Path directory, Map<String, String> environment) {

    private static final Duration MAX_WAIT = Duration.ofHours(24);

    Path executable(String name) {
        String search = variable("PATH");
        boolean isPath =
                name.contains("/") || name.contains(directory.getFileSystem().getSeparator());
        // Windows lists the endings of programs, and regards every file as executable. So the bare name comes last.
        List<String> endings = List.of((variable("PATHEXT").toLowerCase(Locale.ROOT) + ";").split(";", -1));
        return Stream.of(isPath ? new String[] {""} : search.split(File.pathSeparator))
                .flatMap(folder -> endings.stream()
                        .map(ending ->
                                directory.resolve(folder).resolve(name + ending).toAbsolutePath()))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() ->
                        new CannotTestException("'" + name + "' is not an executable file" + (isPath ? "" : " on PATH")
                                + (name.matches(".*\\.ya?ml")
                                        ? "; give a scenario file with --file"
                                        : name.contains(" ") ? "; give each argument separately" : "")));
    }

    /** Windows ignores the case of a variable's name, and usually has {@code Path}. */
    private String variable(String name) {
        var anyCase = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        anyCase.putAll(environment);
        return map("env").getOrDefault(name, environment.getOrDefault(name, anyCase.getOrDefault(name, "")));
    }

    Duration duration(String key, Duration fallback) {
        JsonElement value = values.get(key);
        if (value == null) {
            return fallback;
        }
        String text = text(key, value);
        Duration time = text.matches("(\\d{1,5}(\\.\\d{1,3})?(ms|s|m|h)){1,4}") ? Durations.parse(text) : Duration.ZERO;
        if (time.isZero() || time.compareTo(MAX_WAIT) > 0) {
            throw wrong(key, "a duration such as 500ms, 5s or 2m, above 0 and up to 24h", value);
        }
        return time;
    }

    int number(String key, int fallback, int least, int most) {
        JsonElement value = values.get(key);
        if (value == null) {
            return fallback;
        }
        int number = text(key, value).matches("\\d{1,9}") ? value.getAsInt() : -1;
        if (number < least || number > most) {
            throw wrong(key, "a number from " + least + " to " + most, value);
        }
        return number;
    }

    Map<String, String> map(String key) {
        JsonElement value = values.get(key);
        if (value != null && !value.isJsonObject()) {
            throw wrong(key, "a map", value);
        }
        var map = new LinkedHashMap<String, String>();
        Json.object(values, key).asMap().forEach((name, each) -> {
            if (!name.matches("[^=\\x00]+")) {
                throw wrong("each key of " + key, "a name without '='", new JsonPrimitive(name));
            }
            map.put(name, text(key + "." + name, each));
        });
        return map;
    }

    List<JsonElement> list(String key) {
        JsonElement value = values.get(key);
        if (value != null && !value.isJsonArray()) {
            throw wrong(key, "a list", value);
        }
        return Json.list(values, key);
    }

    List<String> texts(String key) {
        return list(key).stream().map(item -> text("each item of " + key, item)).toList();
    }

    static String text(String what, JsonElement value) {
        if (!value.isJsonPrimitive() || value.getAsString().indexOf(0) >= 0) {
            throw wrong(what, "a string (put {placeholders} in quotes)", value);
        }
        return value.getAsString();
    }

    static CannotTestException wrong(String what, String expected, JsonElement value) {
        return new CannotTestException(what + " must be " + expected + ", but is " + value);
    }
}
