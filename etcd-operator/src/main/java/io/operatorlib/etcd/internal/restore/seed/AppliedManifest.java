package io.operatorlib.etcd.internal.restore.seed;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.operatorlib.Meta;
import java.util.Optional;

/** The copy of a manifest that {@code kubectl apply} keeps. It has what the API server drops: the status, and null values. */
public record AppliedManifest(Meta meta) {
    private static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";

    /** The value at a path with dots; empty if there is no such field, or no readable copy. */
    public Optional<JsonElement> find(String path) {
        try {
            var found = Optional.ofNullable(meta.annotations().get(ANNOTATION)).map(JsonParser::parseString);
            for (String name : path.split("[.]", -1)) {
                found = found.map(parent -> parent instanceof JsonObject object ? object.get(name) : null);
            }
            return found;
        } catch (JsonParseException e) {
            return Optional.empty();
        }
    }

    /** What to do about a target that was written without a value; empty if it was not. */
    public Optional<String> findEmptyTarget(String path) {
        return find(path)
                .filter(JsonElement::isJsonNull)
                .map(any -> path + " has no value in the applied manifest: set one of time, revision and latest: true."
                        + " To restore only a snapshot, remove the line and apply it again");
    }
}
