package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.internal.json.JacksonCheck;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.lang.reflect.Type;

/**
 * The name of a kind of resource in the Kubernetes API, with the Java types of its spec and status. Declare it once as
 * a constant:
 *
 * <pre>{@code
 * record SiteSpec(String host, int replicas) {}
 * record SiteStatus(int readyReplicas) {}
 *
 * static final Kind<SiteSpec, SiteStatus> SITE =
 *         Kind.of("example.com", "v1", "Site", SiteSpec.class, SiteStatus.class);
 * }</pre>
 *
 * <p>Users then write {@code apiVersion: example.com/v1} and {@code kind: Site}. Pass the constant to {@code Crd.hub}
 * to generate the CRD, and to {@link Controller#of} to reconcile the resources. Each API version needs a {@code Kind}
 * of its own.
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
     * Declares a namespaced kind. The plural follows the English rules, as in {@code sites}; call
     * {@link #plural(String)} for an irregular plural. For a kind without a status, pass {@code Void.class}.
     *
     * <p>The method logs a warning for each of Jackson's annotations that the library cannot honour. For classes that
     * were written for fabric8, use {@code Fabric8.kind} of the module operator-lib-fabric8.
     */
    public static <S, T> Kind<S, T> of(String group, String version, String kind, Class<S> spec, Class<T> status) {
        JacksonCheck.check(spec);
        JacksonCheck.check(status);
        return new Kind<>(group, version, kind, KindRef.pluralOf(kind), true, spec, status);
    }

    /**
     * Declares one of Kubernetes' own kinds, so that a controller can reconcile it.
     *
     * <pre>{@code
     * Kind<V1DeploymentSpec, V1DeploymentStatus> kind = Kind.builtIn(V1Deployment.class);
     * }</pre>
     *
     * <p>The compiler cannot check the types on the left: use those of the class's {@code getSpec} and
     * {@code getStatus}. For a kind without a spec, such as ConfigMap, the first type is the class itself. For a kind
     * without a status, the second type is {@link Void}.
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
