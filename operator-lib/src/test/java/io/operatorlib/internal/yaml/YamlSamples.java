package io.operatorlib.internal.yaml;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Random texts and trees that are hard for YAML. */
final class YamlSamples {
    private static final List<String> NUMBER_PARTS = List.of(
            "0",
            "1",
            "7",
            "9",
            "30",
            "0x",
            "0o",
            "0b",
            "F",
            "e",
            "E",
            ".",
            "_",
            "+",
            "-",
            ":",
            "y",
            "n",
            "Gi",
            "m",
            "2024-01-01",
            "9223372036854775807");
    private static final List<String> TEXT_PARTS = List.of(
            "on", "No", "null", "~", "<<", "=", " ", "\t", "\n", "\r", "#", ": ", "- ", "? ", "'", "\"", "\\", "{", "}",
            "[", "]", ",", "*a", "&a", "!", "|", ">", "%", "@", "---", "ü", "😀", "\u0000", "\u007f", "\u0085",
            "\u00a0", "\u2028", "\ufeff", "\uffff");

    private static final int MOST_PARTS = 4;

    private YamlSamples() {}

    static Random random() {
        return new Random(Long.getLong("operatorlib.seed", 1));
    }

    /** Texts that can stand without quotes, and may be numbers: each sequence of their parts, about a quarter of a million. */
    static List<String> listUnquoted() {
        return IntStream.rangeClosed(1, MOST_PARTS)
                .boxed()
                .flatMap(count -> Lists.cartesianProduct(Collections.nCopies(count, NUMBER_PARTS)).stream())
                .map(parts -> withoutIndicators(String.join("", parts)))
                .toList();
    }

    private static String withoutIndicators(String text) {
        return text.replaceAll(":$|^-$", "1").replaceAll("^:", "0");
    }

    static String text(Random random) {
        return random.nextInt(200) == 0
                ? "k".repeat(1100)
                : joined(random, random.nextBoolean() ? NUMBER_PARTS : TEXT_PARTS);
    }

    private static String joined(Random random, List<String> parts) {
        return random.ints(1 + random.nextInt(MOST_PARTS), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    }

    static JsonObject object(Random random, int depth) {
        var object = new JsonObject();
        for (int i = random.nextInt(4); i > 0; i--) {
            object.add(text(random), value(random, depth - 1));
        }
        return object;
    }

    private static JsonElement value(Random random, int depth) {
        return switch (random.nextInt(depth > 0 ? 9 : 6)) {
            case 0 -> random.nextBoolean() ? JsonNull.INSTANCE : new JsonPrimitive(random.nextBoolean());
            case 1 -> new JsonPrimitive(random.nextLong() >> random.nextInt(64));
            case 2 -> new JsonPrimitive(Math.scalb(random.nextDouble(), random.nextInt(-40, 40)));
            case 6, 7 -> object(random, depth);
            case 8 -> {
                var array = new JsonArray();
                random.ints(random.nextInt(3)).forEach(_ -> array.add(value(random, depth - 1)));
                yield array;
            }
            default -> new JsonPrimitive(text(random));
        };
    }
}
