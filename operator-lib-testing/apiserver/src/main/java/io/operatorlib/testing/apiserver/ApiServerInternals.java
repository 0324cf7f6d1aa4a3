package io.operatorlib.testing.apiserver;

import com.google.gson.JsonObject;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.kinds.Kinds;
import io.operatorlib.testing.apiserver.internal.kinds.Versions;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import io.operatorlib.testing.apiserver.internal.verbs.BuiltInRoles;
import io.operatorlib.testing.apiserver.internal.verbs.Escalations;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What the test kit needs of a server, and users do not. No request may run while the storage is accessed.
 *
 * @hidden
 */
@InternalApi
public final class ApiServerInternals {
    private ApiServerInternals() {}

    /** Like {@link ApiServer#observe}, for the requests that may change something: no reads, and no dry runs. */
    public static void observeWrites(ApiServer server, Consumer<LoggedRequest> observer) {
        server.log.observeWrites(observer);
    }

    /** Sets whether the UID of a new object follows from its kind, its name, and the number of its predecessors. */
    public static void deriveUids(ApiServer server, boolean derive) {
        server.verbs.deriveUids(derive);
    }

    /** Whether the server validates the content of a kind, and not only its metadata. */
    public static boolean validates(ApiServer server, ServedKind kind) {
        return server.verbs.validates(kind);
    }

    /** The first write of a user that was refused as a privilege escalation. */
    public static Optional<Escalations.Refusal> findEscalation(ApiServer server, String user) {
        return server.verbs.escalations().findRefusal(user);
    }

    /** Copies of the default roles that the server knows, but does not store. */
    public static List<JsonObject> builtInRoles() {
        return BuiltInRoles.all().stream().map(JsonObject::deepCopy).toList();
    }

    /** The stored objects of a kind, which must not be modified. */
    public static List<JsonObject> list(ApiServer server, ServedKind kind) {
        return server.store.list(Versions.stored(kind), "").objects().values().stream()
                .map(Stored::json)
                .toList();
    }

    /**
     * Stores an object as it is, with its resource version if it has one.
     *
     * @param object begins with {@code apiVersion} and {@code kind}
     */
    public static void put(ApiServer server, ServedKind kind, JsonObject object) {
        String resource = Versions.stored(kind);
        String key = Versions.key(kind, Meta.namespace(object), Meta.name(object));
        if (Meta.resourceVersion(object).isEmpty()) {
            server.store.put(resource, key, server.store.get(resource, key), object);
        } else {
            server.store.overwrite(resource, key, object, Long.parseLong(Meta.resourceVersion(object)));
        }
        if (resource.equals(Kinds.CRDS)) {
            server.kinds.follow(key, object);
        }
    }

    /** Removes an object, whatever finalizers it has. */
    public static void remove(ApiServer server, ServedKind kind, JsonObject object) {
        String resource = Versions.stored(kind);
        String key = Versions.key(kind, Meta.namespace(object), Meta.name(object));
        Stored present = server.store.get(resource, key);
        if (present != null) {
            server.store.remove(resource, key, present);
        }
        if (resource.equals(Kinds.CRDS)) {
            server.kinds.follow(key, null);
        }
    }
}
