package io.operatorlib.internal.engine.caches;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The objects of a cache whose content one of its readers needs. A wrong answer changes no result, because {@link Contents}
 * requests what is missing.
 */
public interface Interest {
    /** For a reader that cannot request what is missing. */
    Interest ALL = _ -> true;

    /** Tells whether the reader needs the content of an object that has arrived. */
    boolean wants(JsonObject object);

    /** The kind of the resources on which the answer depends; empty if the object alone tells. */
    default Optional<KindRef> dependsOn() {
        return Optional.empty();
    }

    /** How many objects the reader wants, if it knows them by their names; empty if it needs a watch of whole objects. */
    default OptionalInt named() {
        return OptionalInt.empty();
    }

    /** The objects that resources of a kind own, and those that their controller has applied without an owner. */
    static Interest ofOwner(KindRef owner, String applier) {
        return object -> Json.objects(object, "metadata", "ownerReferences").stream()
                        .anyMatch(reference -> Json.text(reference, "kind").equals(owner.kind()))
                || Json.objects(object, "metadata", "managedFields").stream()
                        .anyMatch(entry -> Json.text(entry, "manager").equals(applier));
    }
}
