package io.operatorlib.testing.internal.neighbours;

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
record ObjectId(String resource, String namespace, String name) implements Comparable<ObjectId> {
    private static final Comparator<ObjectId> ORDER = Comparator.comparing(ObjectId::resource)
            .thenComparing(ObjectId::namespace)
            .thenComparing(ObjectId::name);

    static ObjectId of(LoggedRequest request) {
        // the namespace of a request for a namespace is its name
        String namespace = request.qualifiedResource().equals("namespaces") ? "" : request.namespace();
        return new ObjectId(request.qualifiedResource(), namespace, request.name());
    }

    boolean isPod() {
        return resource.equals("pods");
    }

    boolean isJob() {
        return resource.equals("jobs.batch");
    }

    boolean isSecret() {
        return resource.equals("secrets");
    }

    boolean isClaim() {
        return resource.equals("persistentvolumeclaims");
    }

    boolean isWorkload() {
        return Survey.WORKLOADS.contains(resource);
    }

    /** Whether the deletion of the object destroys an application's data. */
    boolean isStorage() {
        return isClaim() || resource.equals("persistentvolumes") || resource.equals("namespaces");
    }

    static ObjectId holding(Field field) {
        return new ObjectId(
                field.object().kind(),
                field.object().namespace(),
                field.object().name());
    }

    ObjectId named(String other) {
        return new ObjectId(resource, namespace, other);
    }

    @Override
    public int compareTo(ObjectId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return resource + " " + (namespace.isEmpty() ? "" : namespace + "/") + LongNames.shorten(name);
    }
}
