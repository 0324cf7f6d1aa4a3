package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.internal.json.JacksonCheck;
import io.operatorlib.internal.kube.KindRef;

/**
 * A kind whose objects have a model class: one that client-java's generator has made of a CRD, or one of your own.
 *
 * <pre>{@code
 * static final ModelKind<V1Certificate> CERTIFICATE =
 *         ModelKind.of(V1Certificate.class, "cert-manager.io/v1", "Certificate", "certificates");
 * }</pre>
 *
 * @param type the class of the whole object
 * @param apiVersion {@code group/version}
 * @param plural the name in paths and in RBAC rules, in lower case
 */
public record ModelKind<O extends KubernetesObject>(
        Class<O> type, String apiVersion, String kind, String plural, boolean namespaced) implements ObjectKind<O> {

    /** A namespaced kind, with the plural that {@code kubectl api-resources} shows. */
    public static <O extends KubernetesObject> ModelKind<O> of(
            Class<O> type, String apiVersion, String kind, String plural) {
        return of(type, apiVersion, kind).plural(plural);
    }

    /** A namespaced kind with the usual English plural. Prefer to state the plural, because the generated roles contain it. */
    public static <O extends KubernetesObject> ModelKind<O> of(Class<O> type, String apiVersion, String kind) {
        JacksonCheck.check(type);
        KindRef assumed = KindRef.assumed(apiVersion, kind);
        return new ModelKind<>(type, apiVersion, kind, assumed.plural(), assumed.namespaced());
    }

    /** This kind with another plural. */
    public ModelKind<O> plural(String other) {
        return new ModelKind<>(type, apiVersion, kind, other, namespaced);
    }

    /** This kind with objects that are in no namespace. */
    public ModelKind<O> clusterScoped() {
        return new ModelKind<>(type, apiVersion, kind, plural, false);
    }
}
