package io.operatorlib.internal.steps;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;

/** Names kinds without a controller, as a unit test needs: by what an object says of itself, and otherwise by its class. */
public record KindsOfClasses() implements StepName.Kinds {
    @Override
    public String nameKind(KubernetesObject built) {
        return ObjectCodec.kindOf(built)
                .map(KindRef::kind)
                .orElse(built.getClass().getSimpleName());
    }

    @Override
    public String nameKind(Step.Target observed) {
        return BuiltInKinds.find(observed.type())
                .map(KindRef::kind)
                .orElse(observed.type().getSimpleName());
    }
}
