package io.operatorlib.internal.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The limit of how deeply a Kubernetes object may nest. The API server stores 10,000 levels, but Gson reads 255, and the code behind
 * the parser is recursive. The object itself is level 1, and its spec is level 2.
 *
 * <p><b>Flow.</b> Each text is {@linkplain #cut cut} while it is read, so one object never breaks a list or a watch. A value is
 * {@linkplain #check checked} before it is decoded, and a request {@linkplain #checkBody before it is sent}.
 *
 * <p><b>Guarantees.</b> The cut lies several levels below the limit. So a value that was cut is still too deep and needs no mark: no
 * function of an author sees it, and no request carries it. A conversion needs the whole value, and uses {@link DeepValues}.
 */
public final class Nesting {
    /** Leaves room above the cut for the managed fields, and for the three levels of a review around an object. */
    public static final int DEEPEST = 240;

    /** The managed fields repeat the form of each value, this many levels further down. */
    private static final int MANAGED_FIELDS = 5;

    /** The limit of Gson since 2.12. Its earlier releases have none. */
    private static final int CUT = 255;

    /** Enough to find the value. The whole path would fill a condition's message. */
    private static final int NAMED_STEPS = 6;

    private Nesting() {}

    /** The same JSON text, in which each object and list at level {@value #CUT} is empty. */
    public static Reader cut(Reader text) {
        return new CuttingReader(text);
    }

    /** Parses a text as if it were {@linkplain #cut cut}. Hardly any text needs that, so it is first read as it is. */
    static JsonElement parse(String text) {
        try {
            var reader = new ShallowReader(text);
            JsonElement tree = JsonParser.parseReader(reader);
            if (reader.peek() == JsonToken.END_DOCUMENT) {
                return tree;
            }
        } catch (JsonParseException | IOException _) {
            // the second reading cuts the text, or reports its mistake
        }
        return JsonParser.parseReader(cut(new StringReader(text)));
    }

    /**
     * Checks a whole object, or one of its members. Managed fields are left out, because they are not decoded.
     *
     * @param member such as {@code spec}; empty for a whole object
     * @throws CodecException with the beginning of the path of a value that is too deep
     */
    public static void check(JsonElement value, String member) {
        JsonElement skipped = member.isEmpty()
                ? Json.at(value, "metadata", "managedFields")
                : member.equals("metadata") ? Json.at(value, "managedFields") : null;
        check(value, member, member.isEmpty() ? DEEPEST : DEEPEST - 1, skipped);
    }

    /**
     * Checks the body of a write: an object, a merge patch or a JSON patch.
     *
     * @throws CodecException if it may have been cut, or if the operator could not decode the result
     */
    public static void checkBody(String body) {
        if (!isTooDeep(body)) {
            return;
        }
        JsonElement tree = JsonParser.parseReader(cut(new StringReader(body)));
        if (tree.isJsonArray()) {
            for (JsonObject operation : Json.objects(tree)) {
                String path = Json.text(operation, "path").replaceFirst("^/", "");
                check(operation.get("value"), path.replace('/', '.'), DEEPEST - path.split("/", -1).length, null);
            }
        } else {
            check(tree, "");
            JsonElement managed = Json.at(tree, "metadata", "managedFields");
            check(managed, "metadata.managedFields", DEEPEST + MANAGED_FIELDS - 2, null);
        }
    }

    /** Tells whether any part of a text lies below the limit. */
    static boolean isTooDeep(String text) {
        var levels = new Levels();
        for (int i = 0; i < text.length(); i++) {
            if (levels.take(text.charAt(i)) > 0 && levels.open() > DEEPEST) {
                return true;
            }
        }
        return false;
    }

    private static void check(@Nullable JsonElement value, String root, int allowed, @Nullable JsonElement skipped) {
        Deque<String> steps = findPath(value, allowed, skipped);
        if (steps != null && steps.contains("." + LargeSpecs.MARKER_NAME)) {
            String path = steps.stream()
                    .takeWhile(step -> !step.equals("." + LargeSpecs.MARKER_NAME))
                    .limit(NAMED_STEPS)
                    .collect(Collectors.joining("", root, ""));
            throw new CodecException(path.replaceFirst("^[.]", ""), LargeSpecs.PROBLEM);
        }
        if (steps != null) {
            String path = root + steps.stream().limit(NAMED_STEPS).collect(Collectors.joining());
            throw new CodecException(
                    path.replaceFirst("^[.]", "") + "...",
                    "nests more than " + DEEPEST + " levels deep: flatten this value, or remove it");
        }
    }

    /** The steps to the first object or list below the allowed levels; null if there is none. */
    @SuppressWarnings("ReferenceEquality") // only that node is skipped, not an equal one
    private static @Nullable Deque<String> findPath(
            @Nullable JsonElement value, int allowed, @Nullable JsonElement skipped) {
        if (value == skipped || !(value instanceof JsonObject || value instanceof JsonArray)) {
            return null;
        }
        if (allowed <= 0) {
            return new ArrayDeque<>();
        }
        if (value instanceof JsonObject object) {
            for (var member : object.entrySet()) {
                Deque<String> steps = findPath(member.getValue(), allowed - 1, skipped);
                if (steps != null) {
                    steps.addFirst("." + member.getKey());
                    return steps;
                }
            }
        } else if (value instanceof JsonArray list) {
            for (int i = 0; i < list.size(); i++) {
                Deque<String> steps = findPath(list.get(i), allowed - 1, skipped);
                if (steps != null) {
                    steps.addFirst("[" + i + "]");
                    return steps;
                }
            }
        }
        return null;
    }

    /** Fails at the first object or list that would be cut. */
    private static final class ShallowReader extends JsonReader {
        private int open;

        ShallowReader(String text) {
            super(new StringReader(text));
        }

        @Override
        public void beginObject() throws IOException {
            descend();
            super.beginObject();
        }

        @Override
        public void beginArray() throws IOException {
            descend();
            super.beginArray();
        }

        @Override
        public void endObject() throws IOException {
            open--;
            super.endObject();
        }

        @Override
        public void endArray() throws IOException {
            open--;
            super.endArray();
        }

        private void descend() throws IOException {
            if (++open >= CUT) {
                throw new IOException("the text has to be cut");
            }
        }
    }

    private static final class CuttingReader extends Reader {
        private final Reader text;
        private final Levels levels = new Levels();

        CuttingReader(Reader text) {
            this.text = text;
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int kept = offset;
            while (kept == offset && length > 0) {
                int read = text.read(buffer, offset, length);
                if (read < 0) {
                    return -1;
                }
                for (int i = offset; i < offset + read; i++) {
                    char next = buffer[i];
                    int around = levels.take(next) > 0 ? levels.open() - 1 : levels.open();
                    if (around < CUT) {
                        buffer[kept++] = next;
                    }
                }
            }
            return kept - offset;
        }

        @Override
        public void close() throws IOException {
            text.close();
        }
    }
}
