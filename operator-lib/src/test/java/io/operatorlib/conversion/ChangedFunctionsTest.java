package io.operatorlib.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** One release preserves values in the annotation, and a release with other conversion functions reads them. */
class ChangedFunctionsTest {
    record Page(String name, @Nullable String style) {}

    record V1(
            String text,
            @Nullable String motto,
            List<Page> plain,
            @ListMapKeys("name") List<Page> keyed) {}

    record NarrowPage(String name, @Nullable String owner) {}

    record Narrow(
            String text,
            List<NarrowPage> plain,
            @ListMapKeys("name") List<NarrowPage> keyed) {}

    record WidePage(
            String name,
            @Nullable String owner,
            @Default("normal") String style) {}

    record Wide(
            String text,
            @Nullable String motto,
            List<WidePage> plain,
            @ListMapKeys("name") List<WidePage> keyed) {}

    record Preset(String text, @Default("none") String motto) {}

    record Status(int pages) {}

    private static final String KEPT = "example.com/conversion-data";
    private static final Gson GSON = new Gson();
    private static final Conversion<Narrow, Status> NARROW = copying(Narrow.class);
    private static final Conversion<Wide, Status> WIDE = copying(Wide.class);

    /** A release whose function refuses the stand-in for a long text. */
    private static final Conversion<Narrow, Status> PARSING = Conversion.hub(kind("v2", Narrow.class))
            .spoke(
                    kind("v1", V1.class),
                    old -> {
                        if (!old.text().startsWith("x")) {
                            throw new IllegalArgumentException("not a document");
                        }
                        return copy(old, Narrow.class);
                    },
                    hub -> copy(hub, V1.class));

    @Test
    void aValueMovesToAHubThatHasGainedItsField() {
        var stored = store("{text: t, motto: wow}");

        assertThat(spec(convert(WIDE, stored, "v1"))).isEqualTo(Json.parse("{text: t, motto: wow}"));
        assertThat(refresh(WIDE, stored)).isEqualTo(site("v2", "{text: t, motto: wow}"));
        assertThat(refresh(NARROW, stored)).isEqualTo(stored);
    }

    @Test
    void aValueReachesANewHubFromAnObjectThatIsStoredInTheFormerOne() {
        var promoted = addSpoke(Conversion.hub(kind("v1", V1.class)), V1.class, "v2", Wide.class);

        assertThat(spec(convert(promoted, store("{text: t, motto: wow}"), "v1")))
                .isEqualTo(Json.parse("{text: t, motto: wow}"));
    }

    @Test
    void aValueReplacesTheNewFieldsDefaultButNoValueOfAUser() {
        var stored = store("{text: t, motto: wow}");

        spec(stored).addProperty("motto", "none");
        assertThat(refresh(copying(Preset.class), stored)).isEqualTo(site("v2", "{text: t, motto: wow}"));
        spec(stored).addProperty("motto", "mine");
        assertThat(refresh(copying(Preset.class), stored)).isEqualTo(site("v2", "{text: t, motto: mine}"));
    }

    @Test
    void aValueReplacesTheDefaultOfAnotherSpoke() {
        var before = addSpoke(NARROW, Narrow.class, "v3", Preset.class);
        var written = convert(before, store("{text: t, motto: wow}"), "v3");
        spec(written).addProperty("motto", "none");

        var moved = refresh(addSpoke(WIDE, Wide.class, "v3", Preset.class), convert(before, written, "v2"));

        assertThat(Json.text(moved, "spec", "motto")).isEqualTo("wow");
    }

    @Test
    void listEntriesGainAFieldAndKeepWhatOnlyTheHubHas() {
        for (String list : List.of("plain", "keyed")) {
            var stored = store("{text: t, " + list + ": [{name: a, style: bold}]}");
            stored.add("spec", Json.parse("{text: t, " + list + ": [{name: a, owner: me, style: normal}]}"));

            assertThat(spec(refresh(WIDE, stored)))
                    .isEqualTo(Json.parse("{text: t, " + list + ": [{name: a, owner: me, style: bold}]}"));
        }
    }

    @Test
    void aValueThatWasConvertedAndThenRemovedComesBackInNoRelease() {
        var stored = convert(WIDE, site("v1", "{text: t, motto: wow, unknown: 1}"), "v2");
        spec(stored).remove("motto");

        for (var release : List.of(WIDE, NARROW)) {
            assertThat(spec(convert(release, stored, "v1"))).isEqualTo(Json.parse("{text: t, unknown: 1}"));
            assertThat(spec(refresh(WIDE, refresh(release, stored)))).isEqualTo(Json.parse("{text: t}"));
        }
    }

    @Test
    void aPartialBodyIsReadByFunctionsThatRefuseIt() {
        var stored = store("{motto: wow, text: '" + "x".repeat(140_000) + "'}");

        assertThat(Json.text(stored, "metadata", "annotations", KEPT)).contains("SeeOther");
        assertThat(Json.text(convert(PARSING, stored, "v1"), "spec", "motto")).isEqualTo("wow");
    }

    @Test
    void aBodyWithAmpleRoomNeedsNoReaderThatKnowsRoundTrips() {
        var stored = store("{motto: wow, text: '" + "x".repeat(100_000) + "'}");
        editAnnotation(stored, data -> data.remove("v1/roundTrip"));

        assertThat(Json.text(convert(PARSING, stored, "v1"), "spec", "motto")).isEqualTo("wow");
    }

    @Test
    void anAnnotationOfRelease020GetsItsRoundTrip() {
        var stored = store("{text: t, motto: wow}");
        editAnnotation(stored, data -> data.remove("v1/roundTrip"));

        assertThat(refresh(WIDE, refresh(NARROW, stored))).isEqualTo(site("v2", "{text: t, motto: wow}"));
    }

    @Test
    void theRoundTripOfABodyThatRelease020HasReplacedIsIgnored() {
        var stored = store("{text: t, motto: wow}");
        editAnnotation(stored, data -> data.add("v1", Json.parse("{spec: {text: t, motto: removed, unknown: 1}}")));

        assertThat(spec(convert(WIDE, stored, "v1"))).isEqualTo(Json.parse("{text: t, unknown: 1}"));
    }

    @Test
    void aFunctionWithAnotherResultEachTimeCausesNoWrite() {
        var calls = new AtomicInteger();
        var impure = Conversion.hub(kind("v2", Narrow.class))
                .spoke(
                        kind("v1", V1.class),
                        old -> copy(old, Narrow.class),
                        hub -> new V1(hub.text(), "call " + calls.incrementAndGet(), List.of(), List.of()));
        var stored = store("{text: t, motto: wow}");

        assertThat(refresh(impure, stored)).isEqualTo(stored);
    }

    @Test
    void onlyAnObjectOfTheHubIsRefreshed() {
        assertThatThrownBy(() -> refresh(WIDE, site("v1", "{text: t}"))).hasMessageContaining("must be example.com/v2");
    }

    private static <H> Conversion<H, Status> copying(Class<H> hub) {
        return addSpoke(Conversion.hub(kind("v2", hub)), hub, "v1", V1.class);
    }

    private static <H, A> Conversion<H, Status> addSpoke(
            Conversion<H, Status> conversion, Class<H> hub, String version, Class<A> spoke) {
        return conversion.spoke(kind(version, spoke), spec -> copy(spec, hub), spec -> copy(spec, spoke));
    }

    private static <S> Kind<S, Status> kind(String version, Class<S> spec) {
        return Kind.of("example.com", version, "Site", spec, Status.class);
    }

    private static <S> S copy(Object spec, Class<S> type) {
        return GSON.fromJson(GSON.toJsonTree(spec), type);
    }

    private static JsonObject site(String version, String spec) {
        return Json.parse("{apiVersion: 'example.com/" + version + "', kind: Site, metadata: {}, spec: " + spec + "}");
    }

    /** A client writes v1 while the hub is narrow. */
    private static JsonObject store(String spec) {
        return convert(NARROW, site("v1", spec), "v2");
    }

    private static JsonObject convert(Conversion<?, ?> release, JsonObject object, String version) {
        return Json.parse(release.convert(object.toString(), version));
    }

    private static JsonObject refresh(Conversion<?, ?> release, JsonObject object) {
        return Json.parse(release.refresh(object.toString()));
    }

    private static JsonObject spec(JsonObject object) {
        return Json.object(object, "spec");
    }

    private static void editAnnotation(JsonObject object, Consumer<JsonObject> edit) {
        JsonObject data = Json.parse(Json.text(object, "metadata", "annotations", KEPT));
        edit.accept(data);
        Json.object(object, "metadata", "annotations").addProperty(KEPT, data.toString());
    }
}
