package io.operatorlib.internal.access;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A permission that an operator needs: one verb on one resource of the Kubernetes API.
 *
 * @param group the API group; empty for the core group
 * @param resource the plural, followed by a slash and the subresource if there is one
 * @param object the name of the only object that is needed; empty for all
 * @param namespace where it is needed: empty for the whole cluster, null for the namespaces that the operator watches
 */
public record RequiredPermission(
        String group,
        String resource,
        String object,
        String verb,
        @Nullable String namespace,
        Need need) {

    /** When the permission is needed, from the strongest need to the weakest. */
    public enum Need {
        /** Always, whatever the plans are. */
        ALWAYS,
        /** The operator can be ready without it, for example if its Lease was created by hand. */
        AT_TIMES,
        /** To migrate the stored objects of other namespaces than those that the operator watches. */
        MIGRATION,
        /** Only if a plan has such a step, which the controllers do not declare. */
        IF_PLANNED
    }

    /** The namespaces in which it is needed if the operator watches these; an empty name stands for the whole cluster. */
    List<String> places(List<String> watched) {
        if (namespace != null) {
            return List.of(namespace);
        }
        return watched.isEmpty() ? List.of("") : watched;
    }

    /** For people, for example {@code patch websites/status.demo.operatorlib.io}. */
    @Override
    public String toString() {
        return verb + " " + resource + (group.isEmpty() ? "" : "." + group) + (object.isEmpty() ? "" : " " + object);
    }
}
