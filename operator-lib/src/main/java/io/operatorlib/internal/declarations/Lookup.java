package io.operatorlib.internal.declarations;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Observed;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.util.Set;
import java.util.function.Function;

/** The objects that {@code Controller.looksUp} reads for each reconcile. */
public record Lookup<S, T, O extends KubernetesObject>(Class<O> type, Function<Observed<S, T>, Set<String>> names) {
    public KindRef kind() {
        return BuiltInKinds.of(type);
    }
}
