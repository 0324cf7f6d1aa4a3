package io.operatorlib.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ControllerRevision;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Texts of any depth are read, and what was left out of them is neither decoded nor written. */
class NestingTest {
    private static final List<String> PIECES =
            List.of("{", "}", "[", "]", "\"", "\\", "\\\"", ",", ":", "é", "😀", "\n", "a", "operatorlib-deep-");

    private static String nest(int levels) {
        return "{\"a\":".repeat(levels) + "1" + "}".repeat(levels);
    }

    private static String text(Random random) {
        var text = new StringBuilder();
        random.ints(random.nextInt(5), 0, PIECES.size()).forEach(i -> text.append(PIECES.get(i)));
        return text.toString();
    }

    /** An object with exactly this many levels, whose names and strings look like syntax. */
    private static JsonObject generate(Random random, int levels) {
        JsonElement value = new JsonPrimitive(text(random));
        for (int level = levels; level > 1; level--) {
            if (random.nextBoolean()) {
                var list = new JsonArray();
                list.add(text(random));
                list.add(value);
                list.add(level < levels ? new JsonObject() : new JsonPrimitive(level));
                value = list;
            } else {
                var object = new JsonObject();
                object.add("k" + text(random), value);
                object.addProperty("l" + text(random), text(random));
                value = object;
            }
        }
        return Json.with(new JsonObject(), "spec", value);
    }

    /** What the reader has to make of a tree: Gson's last level is empty. */
    private static JsonElement cut(JsonElement value, int level) {
        if (value instanceof JsonObject object) {
            var kept = new JsonObject();
            if (level < 255) {
                object.asMap().forEach((name, member) -> kept.add(name, cut(member, level + 1)));
            }
            return kept;
        }
        if (value instanceof JsonArray list) {
            var kept = new JsonArray();
            if (level < 255) {
                list.forEach(item -> kept.add(cut(item, level + 1)));
            }
            return kept;
        }
        return value;
    }

    static IntStream depths() {
        return IntStream.concat(IntStream.rangeClosed(235, 260), IntStream.of(2, 3, 20, 400));
    }

    @ParameterizedTest
    @MethodSource("depths")
    void onlyWhatIsTooDeepIsCutAndRefused(int levels) {
        JsonObject object = generate(new Random(levels), levels);
        JsonObject read = Json.parse(object.toString());

        assertThat(read.toString()).isEqualTo(cut(object, 1).toString());
        for (Runnable use : List.<Runnable>of(
                () -> Nesting.check(read, ""),
                () -> Codec.SHARED.decode(Object.class, read.get("spec"), "spec"),
                () -> Nesting.checkBody(read.toString()),
                () -> Nesting.checkBody("[{\"op\":\"add\",\"path\":\"/spec\",\"value\":" + read.get("spec") + "}]"))) {
            if (levels <= 240) {
                use.run();
            } else {
                assertThatThrownBy(use::run).hasMessageStartingWith("spec").hasMessageContaining("240 levels");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("depths")
    void valuesThatWereSetAsideComeBackAtAnyDepthOfStrings(int levels) {
        JsonObject object = generate(new Random(levels), levels);
        var deep = DeepValues.inObject(object.toString());

        Nesting.check(deep.tree(), "");
        assertThat(deep.restore(deep.tree())).isEqualTo(object.toString());
        assertThat(deep.restore(quote(quote(deep.tree()))))
                .isEqualTo(quote(quote(object)).toString());
    }

    private static JsonObject quote(JsonObject object) {
        return Json.with(new JsonObject(), "text", new JsonPrimitive(object.toString()));
    }

    @ParameterizedTest
    @MethodSource("depths")
    void thePartsOfATextAreItsObjectsAtOneLevel(int seed) {
        var random = new Random(seed);
        List<String> objects = IntStream.range(0, 20)
                .mapToObj(_ -> generate(random, 2 + random.nextInt(8)).toString())
                .toList();
        var split = new SplitJson(("{\"other\":[[1]],\"items\":" + objects + "}").getBytes(UTF_8), 3);

        assertThat(Json.objects(split.parseOutline(), "items"))
                .map(split::readPart)
                .isEqualTo(objects);
        assertThat(split.estimate().largestPart())
                .isEqualTo(objects.stream()
                        .mapToLong(object -> TreeSize.estimate(object.getBytes(UTF_8)))
                        .max()
                        .orElseThrow());
    }

    @Test
    void aUsersTextIsNotTakenForAPlaceholder() {
        String placeholder = DeepValues.inObject(nest(300)).tree().toString().replaceAll(".*:(\"[^\"]*\")}*", "$1");
        String forged = "{\"name\":" + placeholder + "," + nest(300).substring(1);
        var deep = DeepValues.inObject(forged);

        assertThat(placeholder).startsWith("\"operatorlib-deep-");
        assertThat(deep.restore(deep.tree())).isEqualTo(forged);
    }

    @Test
    void theMessageNamesTheBeginningOfThePath() {
        String revision = "{\"revision\":1,\"data\":[1," + nest(10_000) + "]}";

        assertThatThrownBy(() -> Codec.SHARED.decode(V1ControllerRevision.class, revision))
                .hasMessage("data[1].a.a.a.a...: nests more than 240 levels deep: flatten this value, or remove it");
    }

    @Test
    void deepManagedFieldsStopNoReadButAreWrittenOnlyIfTheyAreWhole() {
        String object = "{\"metadata\":{\"name\":\"a\",\"managedFields\":[{\"fieldsV1\":%s}]}}";

        assertThat(Codec.SHARED.decode(
                        V1ConfigMap.class,
                        Json.parse(object.formatted(nest(300))).toString()))
                .extracting(map -> map.getMetadata().getName())
                .isEqualTo("a");
        // those of the deepest object that is allowed have one more level, for its leaves
        assertThatCode(() -> Nesting.checkBody(object.formatted(nest(241)))).doesNotThrowAnyException();
        assertThatThrownBy(() -> Nesting.checkBody(object.formatted(nest(242))))
                .hasMessageStartingWith("metadata.managedFields[0].fieldsV1");
    }
}
