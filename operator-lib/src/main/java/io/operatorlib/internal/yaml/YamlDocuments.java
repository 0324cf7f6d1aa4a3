package io.operatorlib.internal.yaml;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;

/** Builds the JSON trees of the documents of a YAML text from the events of SnakeYAML's parser. */
final class YamlDocuments {
    /** What a value counts besides its text: about its bytes in memory. */
    private static final int VALUE_SIZE = 64;

    /** SnakeYAML needs quadratic time for one long word or comment. No request to an API server can be this large. */
    private static final int LONGEST_LINE_MIB = 4;

    private static final String TAGS = "tag:yaml.org,2002:";

    private final YamlReader rules;
    private final int mostAliasedMiB;
    private final Parser parser;
    private final Map<String, JsonElement> anchors = new HashMap<>();
    private long aliased;
    private int line = 1;

    YamlDocuments(String text, YamlReader rules, int mostAliasedMiB) {
        if (text.lines().anyMatch(each -> each.length() > LONGEST_LINE_MIB << 20)) {
            throw new IllegalArgumentException("it has a line of more than " + LONGEST_LINE_MIB
                    + " MiB: break the line, or write the file as JSON");
        }
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE); // the reader has checked the size
        this.rules = rules;
        this.mostAliasedMiB = mostAliasedMiB;
        this.parser = new ParserImpl(new TabScanner(text, options));
    }

    /** The next document; empty after the last one. */
    Optional<JsonElement> next() {
        for (Event event = event(); !event.is(Event.ID.StreamEnd); event = event()) {
            if (event.is(Event.ID.DocumentStart)) {
                anchors.clear();
                JsonElement document = value(event(), 0);
                event();
                return Optional.of(document);
            }
        }
        return Optional.empty();
    }

    // no exception has the parser's as its cause: that quotes the line, which may contain a secret
    private Event event() {
        try {
            Event event = parser.getEvent();
            line = event.getStartMark().getLine() + 1;
            return event;
        } catch (MarkedYAMLException e) {
            line = e.getProblemMark() == null ? line : e.getProblemMark().getLine() + 1;
            throw refused(
                    "it is not valid YAML: " + String.valueOf(e.getProblem()).replaceAll("\\s+", " "));
        } catch (ReaderException e) {
            throw new IllegalArgumentException(
                    String.format("it is not valid YAML: remove the control character U+%04X", e.getCodePoint()));
        } catch (YAMLException | NumberFormatException | IndexOutOfBoundsException _) {
            throw refused("it is not valid YAML");
        }
    }

    private IllegalArgumentException refused(String problem) {
        return new IllegalArgumentException("line " + line + ": " + problem);
    }

    private void checkDepth(int depth) {
        if (depth > YamlReader.MAX_DEPTH) {
            throw refused(YamlReader.TOO_DEEP);
        }
    }

    private JsonElement value(Event event, int depth) {
        checkDepth(depth);
        if (event instanceof AliasEvent alias) {
            JsonElement target = anchors.get(alias.getAnchor());
            if (target == null) {
                throw refused("an alias has no complete anchor before it. Put a text that begins with * into quotes");
            }
            return copy(target, depth);
        }
        JsonElement value = event instanceof ScalarEvent scalar
                ? scalar(scalar)
                : event.is(Event.ID.MappingStart) ? mapping(depth) : sequence(depth);
        String anchor = ((NodeEvent) event).getAnchor();
        if (anchor != null) {
            anchors.put(anchor, value);
        }
        return value;
    }

    private JsonElement copy(JsonElement value, int depth) {
        checkDepth(depth);
        aliased += VALUE_SIZE + (value.isJsonPrimitive() ? value.getAsString().length() : 0);
        if (aliased > (long) mostAliasedMiB << 20) {
            throw refused("its aliases stand for more than " + mostAliasedMiB + " MiB");
        }
        if (value instanceof JsonObject object) {
            var members = new JsonObject();
            object.asMap().forEach((name, member) -> {
                aliased += name.length();
                members.add(name, copy(member, depth + 1));
            });
            return members;
        }
        if (value instanceof JsonArray array) {
            var items = new JsonArray();
            array.forEach(item -> items.add(copy(item, depth + 1)));
            return items;
        }
        return value;
    }

    private JsonArray sequence(int depth) {
        var items = new JsonArray();
        for (Event event = event(); !event.is(Event.ID.SequenceEnd); event = event()) {
            items.add(value(event, depth + 1));
        }
        return items;
    }

    private JsonObject mapping(int depth) {
        var members = new JsonObject();
        var own = new HashSet<String>();
        for (Event event = event(); !event.is(Event.ID.MappingEnd); event = event()) {
            if (event instanceof ScalarEvent key
                    && key.isPlain()
                    && key.getValue().equals("<<")) {
                merge(value(event(), depth + 1), members);
            } else if (value(event, depth + 1) instanceof JsonPrimitive key) {
                if (!own.add(key.getAsString()) && rules.strict()) {
                    throw refused(YamlReader.duplicate(key.getAsString()));
                }
                members.add(key.getAsString(), value(event(), depth + 1));
            } else {
                throw refused("a key must be a text: put it into quotes. If this is a template, render it first");
            }
        }
        return members;
    }

    // as in kubectl, a merge also replaces the keys that stand before it
    private void merge(JsonElement merged, JsonObject into) {
        List<JsonElement> sources = merged instanceof JsonArray array ? array.asList() : List.of(merged);
        for (int i = sources.size() - 1; i >= 0; i--) {
            if (!(sources.get(i) instanceof JsonObject source)) {
                throw refused("<< merges only maps");
            }
            source.asMap().forEach(into::add);
        }
    }

    private JsonElement scalar(ScalarEvent event) {
        String text = event.getValue();
        String tag = event.getTag() == null ? "" : event.getTag().replace(TAGS, "!!");
        try {
            return switch (tag) {
                case "" -> {
                    if (event.isPlain() && Scalars.isNull(text)) {
                        yield JsonNull.INSTANCE;
                    }
                    yield event.isPlain() && rules.typed() ? Scalars.resolve(text) : new JsonPrimitive(text);
                }
                case "!!binary" ->
                    new JsonPrimitive(new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8));
                case "!!null", "!!bool", "!!int", "!!float" -> tagged(tag, Scalars.resolve(text));
                default -> new JsonPrimitive(text);
            };
        } catch (IllegalArgumentException e) {
            throw refused(String.valueOf(e.getMessage()));
        }
    }

    private static JsonElement tagged(String tag, JsonElement value) {
        boolean fits = value instanceof JsonPrimitive scalar
                ? switch (tag) {
                    case "!!bool" -> scalar.isBoolean();
                    case "!!int" -> scalar.isNumber() && scalar.getAsNumber() instanceof Long;
                    default -> scalar.isNumber() && tag.equals("!!float");
                }
                : tag.equals("!!null");
        if (!fits) {
            throw new IllegalArgumentException("the value does not fit its tag " + tag);
        }
        return value;
    }
}
