package io.operatorlib.testing.chaos;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Draws the timeline of a run as one HTML file without dependencies. It has a lane for lasting faults, one for momentary
 * faults and edits, one for watch events that the operator missed, one for each process of the operator, and one for each
 * object that it wrote.
 */
final class Timeline {
    /** Begins the log line at the beginning of a lasting fault. */
    static final String BEGINS = "begins: ";

    /** Begins the log line of a momentary fault or an edit. */
    static final String DOES = "happens: ";

    /** Begins the log line at the end of a lasting fault. */
    static final String ENDS = "ends: ";

    private static final String FAULTS = "lasting faults";
    private static final String MOMENTARY = "faults and edits";
    private static final String MISSED = "missed events";
    private static final String OPERATOR = "operator-";
    private static final String PAGE = "timeline.html";
    private static final Pattern EVENT = Pattern.compile("\\s*([0-9.]+)  (\\S+)\\s+(.*?)(?:  #[0-9a-f]{16})?");
    private static final Pattern EFFECT = Pattern.compile("effect (\\d+): (.*)");
    private static final Pattern REPLY = Pattern.compile("(\\d{3}) (.*)");
    private static final Pattern MISSED_EVENT = Pattern.compile("event (delayed|delivered late|dropped): (.*)");
    private static final Pattern CRASH = Pattern.compile("crash of (.*)");

    private final Map<String, JsonArray> lanes = new LinkedHashMap<>();
    private final Map<String, JsonObject> open = new LinkedHashMap<>();
    private final Map<String, JsonObject> unanswered = new LinkedHashMap<>();
    private double last;

    private Timeline() {
        lanes.put(FAULTS, new JsonArray());
        lanes.put(MOMENTARY, new JsonArray());
        lanes.put(MISSED, new JsonArray());
    }

    /**
     * The page of one run.
     *
     * @param failure what went wrong
     * @param events all lines of the event log
     */
    static String of(String title, Schedule schedule, String failure, List<String> events) {
        var timeline = new Timeline();
        events.forEach(timeline::take);
        timeline.open.values().forEach(bar -> bar.addProperty("to", timeline.last));
        var data = new JsonObject();
        data.addProperty("title", title);
        data.addProperty("failure", failure);
        data.addProperty("schedule", schedule.toString());
        data.addProperty("end", timeline.last);
        var drawn = new JsonArray();
        timeline.lanes.values().removeIf(JsonArray::isEmpty);
        timeline.lanes.entrySet().stream()
                .sorted(Comparator.comparing(lane -> place(lane.getKey())))
                .forEach(named -> {
                    var lane = new JsonObject();
                    lane.addProperty("name", named.getKey());
                    lane.add("marks", named.getValue());
                    drawn.add(lane);
                });
        data.add("lanes", drawn);
        // "</script>" in a text would end the script of the page
        return page().replace("\"DATA\"", data.toString().replace("</", "<\\/"));
    }

    /** Faults, edits and missed events come first, then the processes, then the objects, each in the order of appearance. */
    private static int place(String lane) {
        if (List.of(FAULTS, MOMENTARY, MISSED).contains(lane)) {
            return 0;
        }
        return lane.startsWith(OPERATOR) ? 1 : 2;
    }

    private static String page() {
        try (InputStream in = Objects.requireNonNull(Timeline.class.getResourceAsStream(PAGE), PAGE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void take(String line) {
        Matcher event = EVENT.matcher(line);
        if (!event.matches()) {
            return;
        }
        last = Double.parseDouble(event.group(1));
        String actor = event.group(2);
        String what = event.group(3);
        String program = actor.replaceFirst("/.*", "");
        if (what.startsWith(BEGINS)) {
            String name = what.substring(BEGINS.length());
            open.put(name, mark(FAULTS, name, "fault"));
        } else if (what.startsWith(DOES)) {
            mark(MOMENTARY, what.substring(DOES.length()), "fault");
        } else if (what.startsWith(ENDS)) {
            end(what.substring(ENDS.length()));
        } else if (program.startsWith(OPERATOR)) {
            operator(program, actor, what);
        }
        Matcher missed = MISSED_EVENT.matcher(what);
        if (missed.matches()) {
            missed(missed.group(1), missed.group(2));
        }
        Matcher crash = CRASH.matcher(what);
        if (crash.matches()) {
            end(crash.group(1));
            mark(crash.group(1), "crash", "bad");
        }
    }

    private void missed(String what, String event) {
        if (what.equals("delayed")) {
            open.put(MISSED + event, mark(MISSED, event, "missed"));
        } else {
            end(MISSED + event);
            mark(MISSED, what + ": " + event, what.equals("dropped") ? "bad" : "write");
        }
    }

    private void operator(String program, String actor, String what) {
        if (!lanes.containsKey(program)) {
            open.put(program, mark(program, program, "process"));
        }
        Matcher effect = EFFECT.matcher(what);
        Matcher reply = REPLY.matcher(what);
        if (effect.matches()) {
            unanswered.put(actor, mark(object(effect.group(2)), what, "write"));
        } else if (reply.matches()) {
            var write = unanswered.remove(actor);
            if (write != null && !reply.group(1).startsWith("2")) {
                write.add("kind", new JsonPrimitive("refused"));
            }
            if (write != null) {
                write.addProperty("label", write.get("label").getAsString() + " → " + reply.group(1));
            }
        } else if (what.equals("reply lost") && unanswered.containsKey(actor)) {
            Objects.requireNonNull(unanswered.remove(actor)).addProperty("kind", "bad");
        }
    }

    // an external action has no path: its name stands for the object
    private static String object(String request) {
        String[] words = request.split("[ ?]");
        return words.length > 1 && words[1].startsWith("/") ? words[1].replaceFirst("/(status|scale)$", "") : words[0];
    }

    private void end(String name) {
        var bar = open.remove(name);
        if (bar != null) {
            bar.addProperty("to", last);
        }
    }

    private JsonObject mark(String lane, String label, String kind) {
        var mark = new JsonObject();
        mark.addProperty("at", last);
        mark.addProperty("label", label);
        mark.addProperty("kind", kind);
        lanes.computeIfAbsent(lane, _ -> new JsonArray()).add(mark);
        return mark;
    }
}
