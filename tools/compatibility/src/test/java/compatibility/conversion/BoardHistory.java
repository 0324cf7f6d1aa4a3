package compatibility.conversion;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BinaryOperator;

/** Random clients of all versions of {@link Boards} read, edit and write one stored object. */
public final class BoardHistory {
    private static final List<String> VERSIONS = List.of("v1", "v2", "v3");
    private static final int EDITS = 6;

    private final Random random;
    private final String padding;
    private final boolean oldListsAreLossy;
    private int names;

    /**
     * A history that depends only on the seed.
     *
     * @param padding the length of the texts
     * @param oldListsAreLossy whether clients of a spoke put its own field into the list without keys
     */
    public BoardHistory(long seed, int padding, boolean oldListsAreLossy) {
        this.random = new Random(seed);
        this.padding = "~".repeat(padding);
        this.oldListsAreLossy = oldListsAreLossy;
    }

    /**
     * The spec and the status in each version after each write, without the padding.
     *
     * @param otherAnnotation the size of an annotation such as that of {@code kubectl apply}
     */
    public List<JsonObject> play(BinaryOperator<String> webhook, int otherAnnotation) {
        var seen = new ArrayList<JsonObject>();
        String version = pick(VERSIONS);
        JsonObject object = parse("{apiVersion: 'example.com/%s', kind: Board, metadata: {annotations: {other: '%s'}}}"
                .formatted(version, "~".repeat(otherAnnotation)));
        object.add("spec", createBoard(version));
        object.add("status", createBoard(version));
        for (int i = 0; i <= EDITS; i++) {
            String stored = webhook.apply(object.toString(), "v3");
            version = pick(VERSIONS);
            for (String each : VERSIONS) {
                String read = webhook.apply(stored, each);
                JsonObject body = parse(read.replace("~", ""));
                body.remove("metadata");
                seen.add(body);
                object = each.equals(version) ? parse(read) : object;
            }
            edit(object.getAsJsonObject(pick(List.of("spec", "status"))), version);
        }
        return seen;
    }

    private JsonObject createBoard(String version) {
        JsonObject board = parse("{title: '" + createText() + "', panels: {plain: [], keyed: [], byName: {}}}");
        JsonObject panels = board.getAsJsonObject("panels");
        panels.add("main", createPanel(version, "main"));
        for (int i = random.nextInt(3); i >= 0; i--) {
            panels.getAsJsonArray("plain").add(createPanel(version, "plain"));
            panels.getAsJsonArray("keyed").add(createPanel(version, "keyed"));
            panels.getAsJsonObject("byName").add("k" + names, createPanel(version, "byName"));
        }
        return board;
    }

    private JsonObject createPanel(String version, String place) {
        boolean hidden = !version.equals("v1") && random.nextInt(4) == 0;
        JsonObject panel = parse("{name: n" + names++ + (hidden ? 0 : 1) + "}");
        panel.addProperty("text", hidden ? "short" : createText());
        if (random.nextBoolean() && (oldListsAreLossy || version.equals("v3") || !place.equals("plain"))) {
            panel.addProperty("onlyV" + version.charAt(1), "o" + names++);
        }
        return panel;
    }

    private String createText() {
        return "t" + names++ + padding;
    }

    private void edit(JsonObject board, String version) {
        JsonObject panels = board.getAsJsonObject("panels");
        String place = pick(List.of("main", "plain", "keyed", "byName"));
        int choice = random.nextInt(6);
        if (choice == 0) {
            panels.remove(place);
        } else if (choice == 1) {
            board.addProperty("title", createText());
        } else if (panels.get(place) instanceof JsonArray list && !list.isEmpty()) {
            int index = random.nextInt(list.size());
            if (choice == 2) {
                list.remove(index);
            } else if (choice == 3) {
                list.add(createPanel(version, place));
                Collections.shuffle(list.asList(), random);
                list.forEach(panel -> panel.getAsJsonObject().addProperty("text", "t" + names++));
            } else {
                editPanel(list.get(index).getAsJsonObject());
            }
        } else if (panels.get(place) instanceof JsonObject object && !object.isEmpty()) {
            String key = pick(object.keySet().stream().sorted().toList());
            if (place.equals("main")) {
                editPanel(object);
            } else if (choice == 2) {
                object.remove(key);
            } else {
                editPanel(object.getAsJsonObject(key));
            }
        }
    }

    private void editPanel(JsonObject panel) {
        if (random.nextBoolean()) {
            panel.addProperty("text", "t" + names++);
        } else {
            panel.keySet().removeIf(name -> name.startsWith("only"));
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static JsonObject parse(String json) {
        return JsonParser.parseString(json).getAsJsonObject();
    }
}
