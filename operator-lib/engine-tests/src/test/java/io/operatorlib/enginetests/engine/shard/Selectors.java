package io.operatorlib.enginetests.engine.shard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.internal.engine.shard.ResourceSelector;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the library's reading of random selectors with that of an API server. */
final class Selectors {
    private static final KindRef MAPS = BuiltInKinds.of(V1ConfigMap.class);
    private static final List<String> LABELS = List.of(
            "%s",
            "!%s",
            "! %s",
            "%s=x",
            "%s == y",
            "%s!=x",
            "%s=",
            "%s!=",
            "%s in (x)",
            "%s in(x, y)",
            "%s notin (y,x)",
            " %s notin ( x ) ",
            "%s in (x,)");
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
            String labels = Stream.generate(() ->
                            pick(LABELS, random).replace("%s", pick(List.of("a", "b.io/c"), random)))
                    .limit(1 + random.nextInt(2))
                    .collect(Collectors.joining(","));
            String fields = pick(FIELDS, random);
            var selector = ResourceSelector.ALL.andLabels(labels).andFields(fields);
            assertThat(objects.stream().filter(selector::matches).map(Json::uid).toList())
                    .as("%s and %s", labels, fields)
                    .isEqualTo(listed(client, labels, fields))
                    .isEqualTo(listed(client, selector.labelSelector(), selector.fieldSelector()));
        }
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
