package io.operatorlib.enginetests.engine.shard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.selector.ResourceSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Compares the library's reading of random selectors with a table, and with that of an API server. */
final class Selectors {
    private static final KindRef MAPS = BuiltInKinds.of(V1ConfigMap.class);
    /** Each form with the values that it selects, where - is a missing label and _ an empty one. */
    private static final Map<String, String> LABELS = Splitter.on('|')
            .withKeyValueSeparator(':')
            .split("%s:xyz_|!%s:-|! %s:-|%s=x:x|%s == y:y|%s!=x:yz_-|%s=:_|%s!=:xyz-|%s in (x):x|%s in(x, y):xy"
                    + "|%s notin (y,x):z_-| %s notin ( x ) :yz_-|%s in (x,):x_");

    private static final List<String> FIELDS =
            List.of("metadata.name=m1", "metadata.name==m2", "metadata.name!=m3", "metadata.name!=");

    private Selectors() {}

    static void compare(KubeClient client, int seeds) {
        var objects = new ArrayList<JsonObject>();
        for (String labels : List.of("", "'a':'x'", "'a':''", "'a':'y','b.io/c':'x'", "'b.io/c':'z'")) {
            String map = "{'metadata':{'name':'m" + objects.size() + "','labels':{" + labels + "}}}";
            objects.add(client.create(MAPS, "default", Json.parse(map.replace('\'', '"')), "test"));
        }
        for (int seed = 0; seed < seeds; seed++) {
            var random = new Random(seed * 7_919L);
            var terms = new ArrayList<String>();
            var expected = new ArrayList<>(objects);
            for (int left = random.nextInt(2); left >= 0; left--) {
                String form = pick(List.copyOf(LABELS.keySet()), random);
                String key = pick(List.of("a", "b.io/c"), random);
                terms.add(form.replace("%s", key));
                expected.removeIf(object -> !LABELS.getOrDefault(form, "").contains(letterOf(object, key)));
            }
            String labels = String.join(",", terms);
            assertThat(objects.stream().filter(ResourceSelector.ALL.andLabels(labels)::matches))
                    .as(labels)
                    .containsExactlyElementsOf(expected);
            String fields = pick(FIELDS, random);
            var selector = ResourceSelector.ALL.andLabels(labels).andFields(fields);
            assertThat(objects.stream().filter(selector::matches).map(Json::uid).toList())
                    .as("%s and %s", labels, fields)
                    .isEqualTo(listed(client, labels, fields))
                    .isEqualTo(listed(client, selector.labelSelector(), selector.fieldSelector()));
        }
    }

    private static String letterOf(JsonObject object, String key) {
        var value = Json.at(object, "metadata", "labels", key);
        return value == null ? "-" : value.getAsString().replaceFirst("^$", "_");
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> listed(KubeClient client, String labels, String fields) {
        var uids = new ArrayList<String>();
        client.list(ListQuery.all(MAPS).in("default").labelled(labels).where(fields), map -> uids.add(Json.uid(map)));
        return uids;
    }
}
