package io.operatorlib.internal.fields;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import org.junit.jupiter.api.Test;

class NamedItemsTest {
    private static final String DATA = "{name: v, mountPath: data}";
    private static final String TWICE = DATA + ", {name: v, mountPath: wal}";

    private static JsonObject listOf(String items) {
        return Json.parse("{metadata: {resourceVersion: '1'}, items: [" + items + "]}");
    }

    private static void assertPatch(String live, String patch, String expected) {
        JsonObject once = NamedItems.mergePatch(listOf(live), listOf(patch));
        assertThat(once).isEqualTo(listOf(expected));
        assertThat(NamedItems.mergePatch(once, listOf(patch))).isEqualTo(once);
    }

    @Test
    void bothMountsOfAVolumeStayWhenAnotherIsAdded() {
        assertPatch(TWICE, "{name: tmp}", TWICE + ", {name: tmp}");
        assertPatch(TWICE, "{name: v, mountPath: log}", TWICE + ", {name: v, mountPath: log}");
        assertPatch(DATA, TWICE, TWICE);
    }

    @Test
    void aPatchReachesOneOfTheItemsWithItsName() {
        String readOnly = "{name: v, mountPath: data, readOnly: true}";
        assertPatch(TWICE, readOnly, TWICE.replace(DATA, readOnly));
        String subjects = "{name: s, namespace: a}, {name: s, namespace: b}";
        assertPatch(subjects, "{name: s, namespace: a}", subjects);
        assertPatch(
                "{name: e, value: a}, {name: e, value: b}",
                "{name: e, value: c}",
                "{name: e, value: a}, {name: e, value: c}");
    }

    @Test
    void theOnlyMountOfAVolumeIsFoundByItsName() {
        assertPatch(DATA, "{name: v, mountPath: moved}", "{name: v, mountPath: moved}");
    }

    @Test
    void aLaterPortOfThePatchOverridesAnEarlierOneWithItsName() {
        String standard = "{name: http, port: 80}";
        String custom = "{name: http, port: 8080}";
        assertPatch(standard, standard + ", " + custom, custom);
        assertPatch("", standard + ", " + custom, custom);
    }

    @Test
    void severalChangesOfOneMountAreMerged() {
        String moved = "{name: v, mountPath: moved}";
        String readOnly = "{name: v, readOnly: true}";
        String both = "{name: v, mountPath: moved, readOnly: true}";
        assertPatch(DATA, moved + ", " + readOnly, both);
        assertPatch("", readOnly + ", " + moved, both);
        assertPatch(DATA, moved + ", " + moved, moved);
        assertPatch(DATA, moved + ", {name: v, mountPath: null}", "{name: v}");
    }

    @Test
    void subjectsAndBackendsWithOneNameStayApart() {
        String subjects = "{name: s, namespace: a}, {name: s, namespace: b}";
        assertPatch("", subjects, subjects);
        String backends = "{name: b, port: 80}, {name: b, port: 81}";
        assertPatch(backends, "{name: b, port: 80}", backends);
    }
}
