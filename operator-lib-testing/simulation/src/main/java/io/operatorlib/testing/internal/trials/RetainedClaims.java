package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonObject;
import io.operatorlib.internal.declarations.Host;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The deletion of a resource waits while its host could return from retained claims. A check then does what the message asks of a user. */
public final class RetainedClaims {
    private final Sim sim;
    private final NeighbourApi api;
    private final History history;
    private final Set<ObjectKey> deleted = new HashSet<>();

    RetainedClaims(Sim sim, NeighbourApi api, History history) {
        this.sim = sim;
        this.api = api;
        this.history = history;
    }

    /** The claims that such deletions name, and that nobody has deleted yet. */
    List<ObjectKey> findAwaited() {
        return history.resources().stream()
                .flatMap(id -> history.get(id).stream())
                .filter(Json::deleting)
                .flatMap(this::findAwaitedBy)
                .distinct()
                .toList();
    }

    private Stream<ObjectKey> findAwaitedBy(JsonObject resource) {
        String namespace = Json.key(resource).namespace();
        return findMessages(resource)
                .flatMap(message -> api.list("persistentvolumeclaims").entrySet().stream()
                        .filter(claim -> !Json.deleting(claim.getValue()))
                        .map(Map.Entry::getKey)
                        .filter(claim -> claim.namespace().equals(namespace) && isNamedIn(message, claim)));
    }

    /** Whether the deletion of a resource waits for such claims. */
    public static boolean holdUp(JsonObject resource) {
        return findMessages(resource).findAny().isPresent();
    }

    private static Stream<String> findMessages(JsonObject resource) {
        return Json.objects(resource, "status", "conditions").stream()
                .map(condition -> Json.text(condition, "message"))
                .filter(message -> message.contains(Host.KEEPS_DATA));
    }

    private static boolean isNamedIn(String message, ObjectKey claim) {
        return Pattern.compile(" " + Pattern.quote(claim.name()) + "[,. ]")
                .matcher(message)
                .find();
    }

    /** Deletes those claims, and tells whether there were any. */
    boolean deleteAwaited() {
        List<ObjectKey> awaited = findAwaited();
        for (ObjectKey claim : awaited) {
            sim.note("user: " + claim + " is deleted, because a deletion waits for that");
            if (!api.delete(claim, "Background")) {
                throw new Trial.Impossible("the API server refuses the deletion of " + claim);
            }
            deleted.add(claim);
        }
        return !awaited.isEmpty();
    }

    boolean wasDeleted(ObjectKey claim) {
        return deleted.contains(claim);
    }
}
