package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.internal.json.JacksonCheck;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.lang.reflect.Type;

/**
 * A kind of resource: where the API serves it, and the types of its spec and status.
 *
 * @param group the API group; empty for the core group
 * @param version the API version, for example {@code v1beta1}
 * @param kind the kind's name, CamelCase
 * @param plural the name in paths, lower case
 * @param namespaced whether its objects live in namespaces
 * @param spec the type of the spec: a record, an Immutables value, or a client-java model class
 * @param status the type of the status
 */
public record Kind<S, T>(
        String group, String version, String kind, String plural, boolean namespaced, Type spec, Type status)
        implements ObjectKind<CustomObject<S, T>> {

    /**
     * A namespaced kind whose plural is the English rule's; {@link #plural(String)} gives another. Logs a warning for
     * each of Jackson's annotations that the library cannot honour. For classes that were written for fabric8, use
     * {@code Fabric8.kind} of the module operator-lib-fabric8.
     */
    public static <S, T> Kind<S, T> of(String group, String version, String kind, Class<S> spec, Class<T> status) {
        JacksonCheck.check(spec);
        JacksonCheck.check(status);
        return new Kind<>(group, version, kind, KindRef.pluralOf(kind), true, spec, status);
    }

    /**
     * One of Kubernetes' own kinds, for example {@code Kind<V1DeploymentSpec, V1DeploymentStatus> kind =
     * Kind.builtIn(V1Deployment.class)}. The types on the left must be those of the class's {@code getSpec} and
     * {@code getStatus}; a kind without a spec, such as ConfigMap, has its whole object there, and one without a
     * status {@link Void}.
     *
     * @throws IllegalArgumentException if the class stands for none of Kubernetes' own kinds
     */
    public static <S, T> Kind<S, T> builtIn(Class<? extends KubernetesObject> type) {
        return BuiltInKinds.kind(type);
    }

    public Kind<S, T> plural(String other) {
        return new Kind<>(group, version, kind, other, namespaced, spec, status);
    }

    public Kind<S, T> clusterScoped() {
        return new Kind<>(group, version, kind, plural, false, spec, status);
    }

    /**
     * A new object of this kind, for a plan of a resource of another kind: {@code plan.apply(BACKUP.object(
     * seen.childMeta("nightly"), new BackupSpec("02:00")))}.
     */
    public CustomObject<S, T> object(V1ObjectMeta metadata, S newSpec) {
        return new CustomObject<>(this, metadata, newSpec, null);
    }

    /** {@code group/version}, or the bare version in the core group. */
    @Override
    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    @Override
    public String toString() {
        return plural + "." + version + (group.isEmpty() ? "" : "." + group);
    }
}
