package io.operatorlib.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The limit of how much memory the parsed spec of an object may take. A megabyte of empty objects is a small request for the API
 * server, but becomes a {@linkplain TreeSize tree} of 70 megabytes.
 *
 * <p><b>Flow.</b> A marker takes the place of a larger spec and of its managed fields before the text is parsed. So the metadata and the
 * status can still be read, and the operator can report the problem.
 *
 * <p><b>Guarantees.</b> The marker lies beyond the limit of {@link Nesting}, so no function of an author sees it, and no request carries it.
 */
public final class LargeSpecs {
    static final String MARKER_NAME = "operatorlib-too-large";

    static final String PROBLEM =
            "has too many values for the operator's heap: make it smaller, or raise the memory limit of the operator's pod";

    /** A reconcile holds up to three trees of its resource, and the watch parses a further one. The rest is for all other work. */
    private static final long LARGEST = Runtime.getRuntime().maxMemory() / 6;

    private static final byte[] MARKER = ("{\"" + MARKER_NAME + "\":" + "[".repeat(Nesting.DEEPEST + 5)
                    + "]".repeat(Nesting.DEEPEST + 5) + "}")
            .getBytes(UTF_8);

    /** The metadata, the list of managed fields, an entry and its {@code fieldsV1} lie between an object and its {@code f:spec}. */
    private static final int LEVELS_TO_MANAGED_SPEC = 5;

    private LargeSpecs() {}

    private record Range(int from, int to) {}

    /**
     * Reads an object as the API server has sent it.
     *
     * @throws CodecException if the text is no JSON object
     */
    public static JsonObject parseObject(String text) {
        return parse(text, LARGEST);
    }

    /** Like {@link #parseObject}, for the event of a watch. */
    public static JsonObject parseEvent(String text) {
        return parse(text, LARGEST, "object");
    }

    /** Tells, without reading a text, whether its spec could be too large. */
    static boolean mayBeTooLarge(String text) {
        return mayBeTooLarge(text, LARGEST);
    }

    private static boolean mayBeTooLarge(String text, long largest) {
        return (long) TreeSize.MOST_PER_CHARACTER * text.length() > largest;
    }

    /** @param path the members in which the object lies */
    static JsonObject parse(String text, long largest, String... path) {
        if (!mayBeTooLarge(text, largest)) {
            return Json.parse(text);
        }
        byte[] bytes = text.getBytes(UTF_8);
        List<Range> specs = findSpecs(bytes, path.length + 1);
        long size = specs.stream()
                .mapToLong(spec -> TreeSize.estimate(bytes, spec.from(), spec.to()))
                .sum();
        if (size <= largest) {
            return Json.parse(text);
        }
        JsonObject marked = Json.parse(replace(bytes, specs));
        // the library reads a CRD as a tree, and would take the marker for a CRD without versions
        return Json.text(Json.object(marked, path), "kind").equals("CustomResourceDefinition")
                ? Json.parse(text)
                : marked;
    }

    /** The spec of the object at a level, and the managed fields of that spec. */
    private static List<Range> findSpecs(byte[] text, int level) {
        var found = new ArrayList<Range>();
        var levels = new Levels();
        boolean inMetadata = false;
        int from = 0;
        int levelOfSpec = 0; // outside a spec
        for (int i = 0; i < text.length; i++) {
            int step = levels.take(text[i]);
            int open = levels.open();
            if (step > 0 && open == level + 1) {
                inMetadata = isMember(text, i, "metadata");
            }
            if (step > 0
                    && ((open == level + 1 && isMember(text, i, "spec"))
                            || (inMetadata && open == level + LEVELS_TO_MANAGED_SPEC && isMember(text, i, "f:spec")))) {
                from = i;
                levelOfSpec = open;
            } else if (step < 0 && levelOfSpec > 0 && open < levelOfSpec) {
                found.add(new Range(from, i + 1));
                levelOfSpec = 0;
            }
        }
        return found;
    }

    /** Tells whether the value at an offset has this name. The API server writes no spaces between the two. */
    private static boolean isMember(byte[] text, int value, String name) {
        String before = '"' + name + "\":";
        int start = value - before.length();
        return start > 0 && text[start - 1] != '\\' && new String(text, start, before.length(), UTF_8).equals(before);
    }

    private static String replace(byte[] text, List<Range> specs) {
        var marked = new ByteArrayOutputStream();
        int copied = 0;
        for (Range spec : specs) {
            marked.write(text, copied, spec.from() - copied);
            marked.writeBytes(MARKER);
            copied = spec.to();
        }
        marked.write(text, copied, text.length - copied);
        return marked.toString(UTF_8);
    }
}
