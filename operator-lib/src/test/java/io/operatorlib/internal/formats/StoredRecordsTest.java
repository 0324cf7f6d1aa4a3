package io.operatorlib.internal.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Names;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The stored formats of {@link ChildRecord} and {@link RememberedValues}. */
class StoredRecordsTest {
    private static final ResourceKey APP = new ResourceKey("shop", "a");
    private static final String CHARACTERS = "ab0-_./;={}\"\\:,[ü\n";

    private static JsonObject object() {
        return Json.parse("{\"metadata\":{\"namespace\":\"shop\",\"name\":\"a\",\"annotations\":{}}}");
    }

    private static String text(Random random) {
        var text = new StringBuilder();
        random.ints(random.nextInt(20), 0, CHARACTERS.length()).forEach(at -> text.append(CHARACTERS.charAt(at)));
        return text.toString();
    }

    private static JsonObject withCopy(String copy) {
        JsonObject status = Json.parse("{\"conditions\":[{\"type\":\"Remembered\"}]}");
        Json.objects(status, "conditions").get(0).addProperty("message", copy);
        return Json.with(object(), "status", status);
    }

    @Test
    void aStoredChildRecordIsRead() {
        JsonObject child = object();
        Json.object(child, "metadata", "annotations")
                .addProperty("child.operatorlib.io/sites.example.com_web", "resource=hello;object=a;owned");

        String controller = ChildRecord.identify(KindRef.assumed("example.com/v2", "Site"), "web");
        assertThat(ChildRecord.of(child))
                .containsExactly(new ChildRecord(controller, new ResourceKey("shop", "hello"), true));
    }

    @Test
    void childRecordsHaveValidNamesAndAreReadAsWritten() {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            var kind =
                    KindRef.assumed("g.".repeat(random.nextInt(100)) + "io/v1", "K" + "k".repeat(random.nextInt(60)));
            var resource = new ResourceKey(List.of("", "shop", "other").get(random.nextInt(3)), "system:r" + i);
            var record = new ChildRecord(
                    ChildRecord.identify(kind, "n".repeat(random.nextInt(64))), resource, random.nextBoolean());
            JsonObject child = object();

            record.writeTo(child);

            Names.requireQualified("an annotation", record.annotation());
            assertThat(ChildRecord.of(child)).containsExactly(record).allMatch(read -> read.isOf(kind));
            Json.object(child, "metadata", "annotations").addProperty(record.annotation(), "resource=" + text(random));
            assertThat(ChildRecord.of(child)).isEmpty();
        }
    }

    @Test
    void aStoredCopyIsRead() {
        var read = RememberedValues.of(
                withCopy("{\"namespace\":\"shop\",\"name\":\"a\",\"origin\":\"first\",\"values\":{\"k\":\"v\"}}"));

        assertThat(read).isEqualTo(new RememberedValues(new TreeMap<>(Map.of("k", "v")), "first", APP, ""));
    }

    @Test
    void valuesAreReadFromEitherPlaceWhenTheOtherIsDamaged() {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            var values = new RememberedValues(
                    new TreeMap<>(Map.of("x", text(random), "y", text(random))),
                    "first",
                    APP,
                    i % 2 == 0 ? "" : "uid-" + i);
            JsonObject copied = withCopy(values.toCopy());
            JsonObject annotated = withCopy("{" + text(random));
            values.toAnnotations(copied).forEach(Json.object(annotated, "metadata", "annotations")::addProperty);
            Json.object(copied, "metadata", "annotations").addProperty(RememberedValues.HEADER, "{" + text(random));

            assertThat(RememberedValues.of(copied)).isEqualTo(values);
            assertThat(RememberedValues.of(annotated)).isEqualTo(values);
        }
    }

    @Test
    void keysThatACopyOmitsSurviveACrashBeforeTheAnnotationsAreWritten() {
        var before =
                new RememberedValues(new TreeMap<>(Map.of("k", "old", "gone", "v", "many-1", "v")), "first", APP, "");
        var after = new RememberedValues(new TreeMap<>(Map.of("k", "new", "many-1", "v")), "first", APP, "");
        JsonObject resource = withCopy(after.toCopyWithout("many-"));
        before.toAnnotations(withCopy(before.toCopy()))
                .forEach(Json.object(resource, "metadata", "annotations")::addProperty);

        assertThat(RememberedValues.storedCopy(resource)).endsWith("\"omitted\":\"many-\",\"values\":{\"k\":\"new\"}}");
        assertThat(RememberedValues.of(resource)).isEqualTo(after);
    }

    @Test
    void theJobOfABackupWithoutAHeaderIsKnownInAnotherNamespace() {
        String key = Remembered.keyOf("job", new ResourceKey("first", "a-init"));
        var values = RememberedValues.of(APP, Map.of(Remembered.annotation(key), "revision"));

        assertThat(values.keyOf("job", new ResourceKey("shop", "a-init"), APP)).isEqualTo(key);
        assertThat(values.keyOf("job", new ResourceKey("shop", "a"), APP)).isNotEqualTo(key);
    }
}
