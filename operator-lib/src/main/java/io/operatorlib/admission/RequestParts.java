package io.operatorlib.admission;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/** The content of an {@link AdmissionRequest}. */
@Value.Immutable(builder = false)
abstract class RequestParts<S> {
    @Value.Parameter
    abstract ResourceKey key();

    @Value.Parameter
    abstract S spec();

    abstract @Nullable S oldSpec();

    abstract @Nullable Meta meta();

    abstract @Nullable Meta oldMeta();

    /** Decodes the status on demand, so that one which cannot be decoded affects only the functions that read it. */
    abstract @Nullable Supplier<Object> status();

    @Value.Default
    String user() {
        return "";
    }

    abstract List<String> groups();

    abstract Map<KindRef, Supplier<List<KubernetesObject>>> lookedUp();
}
