package io.operatorlib;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import java.util.Map;

/**
 * A kind whose objects have no Java class of their own. They are client-java's {@link DynamicKubernetesObject}s.
 *
 * <pre>{@code
 * static final UntypedKind SERVICE_MONITOR =
 *         UntypedKind.of("monitoring.coreos.com/v1", "ServiceMonitor", "servicemonitors");
 * }</pre>
 *
 * @param apiVersion {@code group/version}
 * @param plural the name in paths and in RBAC rules, in lower case
 */
public record UntypedKind(String apiVersion, String kind, String plural, boolean namespaced)
        implements ObjectKind<DynamicKubernetesObject> {

    /** A namespaced kind, with the plural that {@code kubectl api-resources} shows. */
    public static UntypedKind of(String apiVersion, String kind, String plural) {
        return of(apiVersion, kind).plural(plural);
    }

    /** A namespaced kind with the usual English plural. Prefer to state the plural, because the generated roles contain it. */
    public static UntypedKind of(String apiVersion, String kind) {
        KindRef assumed = KindRef.assumed(apiVersion, kind);
        return new UntypedKind(apiVersion, kind, assumed.plural(), assumed.namespaced());
    }

    /** This kind with another plural. */
    public UntypedKind plural(String other) {
        return new UntypedKind(apiVersion, kind, other, namespaced);
    }

    /** This kind with objects that are in no namespace. */
    public UntypedKind clusterScoped() {
        return new UntypedKind(apiVersion, kind, plural, false);
    }

    /**
     * A new object of this kind.
     *
     * @param fields what stands beside the metadata, for example {@code Map.of("spec", Map.of("size", 3))}: texts,
     *     numbers, booleans, lists, maps, and values of client-java's model classes
     */
    public DynamicKubernetesObject object(V1ObjectMeta metadata, Map<String, ?> fields) {
        return ObjectCodec.untyped(this, metadata, fields);
    }
}
