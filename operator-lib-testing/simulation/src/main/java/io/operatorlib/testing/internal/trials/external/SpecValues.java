package io.operatorlib.testing.internal.trials.external;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.testing.internal.ExternalValue;
import java.util.ArrayList;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts and numbers of a spec. They tell what the user has asked for from the IDs and counters of an external system. */
public record SpecValues(Set<String> texts) {
    public static SpecValues of(JsonElement spec) {
        return new SpecValues(listLeaves(spec).collect(Collectors.toSet()));
    }

    /** The values that one spec has more often than another. */
    public static SpecValues onlyIn(JsonObject spec, JsonObject other) {
        var texts = new ArrayList<>(listLeaves(spec).toList());
        listLeaves(other).forEach(texts::remove);
        return new SpecValues(Set.copyOf(texts));
    }

    private static Stream<String> listLeaves(JsonElement element) {
        if (element instanceof JsonObject object) {
            return object.asMap().values().stream().flatMap(SpecValues::listLeaves);
        }
        if (element instanceof JsonArray list) {
            return list.asList().stream().flatMap(SpecValues::listLeaves);
        }
        return element.isJsonNull() || element.getAsString().isEmpty()
                ? Stream.empty()
                : Stream.of(element.getAsString());
    }

    /** Whether one of them is an external value, or a word of it, of its path or of the name of its read. */
    public boolean occurIn(ExternalValue value) {
        return texts.contains(value.text()) || !findWordsIn(value).isEmpty();
    }

    public Set<String> findWordsIn(ExternalValue value) {
        return findWordsIn(value.source() + " " + value.path() + " " + value.text());
    }

    /** Numbers are left out, because IDs and times contain numbers too. */
    public Set<String> findWordsIn(String line) {
        return texts.stream()
                .filter(text -> !text.matches("-?[\\d.]+|true|false"))
                .filter(text -> Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(text) + "(?!\\p{Alnum})")
                        .matcher(line)
                        .find())
                .collect(Collectors.toSet());
    }
}
