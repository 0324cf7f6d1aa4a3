package io.operatorlib.testing.internal.state;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns one snapshot into a {@link State} that can be compared with that of another run. */
public final class Normalizer {
    /** The ranges from which the cluster gives addresses to pods and Services. */
    private static final Pattern ADDRESS =
            Pattern.compile("\\b(127\\.1\\d\\d|10\\.(9[6-9]|10\\d|11[01]))\\.\\d+\\.\\d+\\b");

    /** A shorter name is too easily a word or a number of some other text. */
    private static final int MIN_REPLACED_NAME = 5;

    /** A longer value can be random, so it should not decide the order of similar objects. */
    private static final int MAX_PLAIN_VALUE = 8;

    private final List<Ignore> ignored;
    private final Map<String, String> uids = new HashMap<>();
    private final Map<String, String> randomNames = new HashMap<>();

    /** Longest first, because one name can begin with another. */
    private final Set<Integer> nameLengths = new TreeSet<>(Comparator.reverseOrder());

    /** Most keys and texts occur many times. */
    private final Map<String, String> masked = new HashMap<>();

    private Normalizer(List<Ignore> ignored) {
        this.ignored = ignored;
    }

    /** The state of these objects, as far as it can be told without other runs. */
    public static State normalize(List<JsonObject> objects, List<Ignore> ignored) {
        return normalize(Snapshot.of(objects), ignored, new RandomNames(List.of()));
    }

    static State normalize(Snapshot snapshot, List<Ignore> ignored, RandomNames names) {
        return new Normalizer(ignored).state(snapshot, names);
    }

    private State state(Snapshot snapshot, RandomNames names) {
        var alike = new HashMap<ObjectId, List<JsonObject>>();
        for (JsonObject object : snapshot.objects()) {
            ObjectId id = names.pattern(ObjectId.patternOf(object));
            String name = Json.key(object).name();
            uids.put(Json.uid(object), "<uid of " + id + ">");
            if (id.name().contains("*")) {
                replace(name, id.name());
            }
            if (id.kind().equals("StatefulSet")) {
                replace(Json.text(object, "status", "currentRevision"), Value.OLDER_REVISION);
                replace(Json.text(object, "status", "updateRevision"), Value.LATEST_REVISION);
            }
            if (ignored.stream().noneMatch(ignore -> ignore.covers(id.kind(), name, ""))) {
                alike.computeIfAbsent(id, _ -> new ArrayList<>()).add(object);
            }
        }
        var objects = new HashMap<ObjectId, Map<String, Value>>();
        alike.forEach((id, several) -> {
            List<Map<String, Value>> sorted = several.stream()
                    .map(object -> fields(id, object, snapshot))
                    .map(fields -> Map.entry(several.size() == 1 ? "" : sortKey(fields), fields))
                    .sorted(Map.Entry.comparingByKey())
                    .map(Map.Entry::getValue)
                    .toList();
            for (int i = 0; i < sorted.size(); i++) {
                objects.put(id.with(id.name(), i + 1), sorted.get(i));
            }
        });
        return new State(objects);
    }

    /** Orders similar objects by what is least likely to be random. */
    private static String sortKey(Map<String, Value> fields) {
        var all = new TreeMap<>(fields);
        var plain = new TreeMap<>(all);
        plain.replaceAll((_, value) ->
                value.compared().length() > MAX_PLAIN_VALUE && Texts.hasDigit(value.compared()) ? Value.EXISTS : value);
        return List.of(labels(plain), plain, labels(all), all.tailMap("spec"), all)
                .toString();
    }

    private static Map<String, Value> labels(SortedMap<String, Value> fields) {
        return fields.subMap("metadata.labels.", "metadata.labels/");
    }

    private void replace(String name, String placeholder) {
        if (name.length() >= MIN_REPLACED_NAME) {
            randomNames.put(name, placeholder);
            nameLengths.add(name.length());
        }
    }

    private Map<String, Value> fields(ObjectId id, JsonObject object, Snapshot snapshot) {
        Map<String, Value> fields = Flattener.real(id, object, text -> masked.computeIfAbsent(text, this::mask));
        String name = Json.key(object).name();
        if (snapshot.replaced().contains(id.with(name, 1))) {
            fields.put("metadata.uid", Value.placeholder(Difference.REPLACED));
        }
        for (Ignore ignore : ignored) {
            if (ignore.appliesTo(id.kind(), name)) {
                fields.keySet().removeIf(ignore::coversPath);
            }
        }
        return fields;
    }

    private String mask(String text) {
        String result = Texts.withoutTimes(randomNames.isEmpty() ? text : withoutNames(text));
        if (result.contains("-")) {
            result = ObjectId.UID
                    .matcher(result)
                    .replaceAll(uid -> Matcher.quoteReplacement(uids.getOrDefault(uid.group(), Value.UNKNOWN_UID)));
        }
        return result.contains("127.") || result.contains("10.")
                ? ADDRESS.matcher(result).replaceAll("<address>")
                : result;
    }

    private String withoutNames(String text) {
        var result = new StringBuilder(text.length());
        int at = 0;
        while (at < text.length()) {
            String name = inWord(text, at - 1) ? "" : nameAt(text, at);
            if (name.isEmpty()) {
                result.append(text.charAt(at++));
            } else {
                result.append(randomNames.get(name));
                at += name.length();
            }
        }
        return result.toString();
    }

    private String nameAt(String text, int start) {
        for (int length : nameLengths) {
            int end = start + length;
            if (end <= text.length() && !inWord(text, end) && randomNames.containsKey(text.substring(start, end))) {
                return text.substring(start, end);
            }
        }
        return "";
    }

    private static boolean inWord(String text, int at) {
        return at >= 0 && at < text.length() && Character.isLetterOrDigit(text.charAt(at));
    }
}
