package io.operatorlib.internal.cache;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.internal.VirtualScheduler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An informer of ConfigMaps on a scripted cluster with virtual time, and the changes that its handler has received. */
final class InformerFixture {
    final FakeCluster cluster = new FakeCluster();
    final VirtualScheduler scheduler = new VirtualScheduler();
    final List<Change> changes = new ArrayList<>();
    final Informer informer = informer(changes::add);

    /** Another informer, which stops when the cluster's script has ended. */
    Informer informer(ChangeHandler... handlers) {
        var query = ListQuery.all(BuiltInKinds.of(V1ConfigMap.class)).in("ns");
        var made = new Informer(new KubeClient(cluster), scheduler, query, List.of(handlers));
        cluster.whenStepsAreOver = made::stop;
        return made;
    }

    /** The values in the store, by name. */
    Map<String, String> stored() {
        var values = new TreeMap<String, String>();
        informer.store().all().forEach(object -> values.put(object.key().name(), Json.text(object.json(), "value")));
        return values;
    }

    /** The received changes, for example {@code a added}. */
    List<String> events() {
        return changes.stream()
                .map(change -> change.key().name()
                        + (change.before() == null ? " added" : change.after() == null ? " deleted" : " changed"))
                .toList();
    }
}
