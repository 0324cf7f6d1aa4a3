package io.operatorlib.testing.internal.trials;

import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.internal.LongNames;
import io.operatorlib.testing.internal.state.Field;
import java.util.Comparator;

/**
 * The place of an object.
 *
 * @param resource {@code plural.group}, or the bare plural in the core group
 * @param namespace empty for none
 */
public record ObjectKey(String resource, String namespace, String name) implements Comparable<ObjectKey> {
    private static final Comparator<ObjectKey> ORDER = Comparator.comparing(ObjectKey::resource)
            .thenComparing(ObjectKey::namespace)
            .thenComparing(ObjectKey::name);

    public static ObjectKey of(LoggedRequest request) {
        // the namespace of a request for a namespace is its name
        String namespace = request.qualifiedResource().equals("namespaces") ? "" : request.namespace();
        return new ObjectKey(request.qualifiedResource(), namespace, request.name());
    }

    public boolean isPod() {
        return resource.equals("pods");
    }

    public boolean isJob() {
        return resource.equals("jobs.batch");
    }

    public boolean isSecret() {
        return resource.equals("secrets");
    }

    public boolean isClaim() {
        return resource.equals("persistentvolumeclaims");
    }

    public boolean isWorkload() {
        return Survey.WORKLOADS.contains(resource);
    }

    /** Whether the deletion of the object destroys an application's data. */
    public boolean isStorage() {
        return isClaim() || resource.equals("persistentvolumes") || resource.equals("namespaces");
    }

    public static ObjectKey holding(Field field) {
        return new ObjectKey(
                field.object().kind(),
                field.object().namespace(),
                field.object().name());
    }

    public ObjectKey named(String other) {
        return new ObjectKey(resource, namespace, other);
    }

    @Override
    public int compareTo(ObjectKey other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return resource + " " + (namespace.isEmpty() ? "" : namespace + "/") + LongNames.shorten(name);
    }
}
