package io.operatorlib.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import java.io.ByteArrayOutputStream;
import java.util.function.BiConsumer;

/**
 * A JSON text in UTF-8 whose <em>parts</em>, the objects at one level, are parsed one at a time. The rest of it is the
 * <em>outline</em>. For example, the parts of a ConversionReview are the objects to convert.
 */
public final class SplitJson {
    /** The tree of what stands for a part in the outline. */
    private static final long REFERENCE = TreeSize.estimate(refer(Integer.MAX_VALUE, Integer.MAX_VALUE));

    private final byte[] text;
    private final int level;

    /** @param level 1 is the whole text */
    public SplitJson(byte[] text, int level) {
        this.text = text;
        this.level = level;
    }

    /** The bytes of the trees of the outline and of the largest part. */
    public record Sizes(long outline, long largestPart) {}

    /** Measures the text without parsing or copying it. */
    public Sizes estimate() {
        long[] outline = {TreeSize.estimate(text)};
        long[] largest = {0};
        forEachPart((from, to) -> {
            long part = TreeSize.estimate(text, from, to);
            outline[0] += REFERENCE - part;
            largest[0] = Math.max(largest[0], part);
        });
        return new Sizes(outline[0], largest[0]);
    }

    /**
     * Parses the outline, in which each part is a reference for {@link #readPart}.
     *
     * @throws CodecException if it is no JSON object
     */
    public JsonObject parseOutline() {
        var outline = new ByteArrayOutputStream();
        int[] copied = {0};
        forEachPart((from, to) -> {
            outline.write(text, copied[0], from - copied[0]);
            outline.writeBytes(refer(from, to));
            copied[0] = to;
        });
        outline.write(text, copied[0], text.length - copied[0]);
        return Json.parse(outline.toString(UTF_8));
    }

    private static byte[] refer(int from, int to) {
        return ("{\"from\":" + from + ",\"to\":" + to + "}").getBytes(UTF_8);
    }

    /**
     * The text of the part that an object in the outline stands for.
     *
     * @throws CodecException if it stands for none, because the text is malformed
     */
    public String readPart(JsonObject reference) {
        int from = readOffset(reference, "from", 0);
        return new String(text, from, readOffset(reference, "to", from) - from, UTF_8);
    }

    /** The bytes of the tree of that part. */
    public long estimatePart(JsonObject reference) {
        int from = readOffset(reference, "from", 0);
        return TreeSize.estimate(text, from, readOffset(reference, "to", from));
    }

    private int readOffset(JsonObject reference, String name, int least) {
        long offset = Json.number(-1, reference, name);
        if (offset < least || offset > text.length) {
            throw new CodecException("", "malformed JSON");
        }
        return (int) offset;
    }

    private void forEachPart(BiConsumer<Integer, Integer> range) {
        var levels = new Levels();
        int from = 0;
        for (int i = 0; i < text.length; i++) {
            int step = levels.take(text[i]);
            if (step > 0 && levels.open() == level) {
                from = i;
            } else if (step < 0 && levels.open() == level - 1 && text[from] == '{') {
                range.accept(from, i + 1);
            }
        }
    }
}
