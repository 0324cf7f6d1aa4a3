package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Meta;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.formats.RememberedValues;
import java.util.List;
import java.util.Map;

/**
 * The annotations that the library keeps on a resource. They must not reach its children, or each new value would replace pods and
 * run Jobs again. The reconciler sees only its own remembered values, and these are removed from the objects that it writes.
 */
public final class OwnAnnotations {
    public static final String CLEANUP_PREFIX = "cleanup.operatorlib.io/";

    private OwnAnnotations() {}

    /** Tells whether an annotation is hidden from the reconciler. */
    public static boolean isHidden(String name) {
        return (RememberedValues.isAnnotation(name) && !Remembered.isReconcilersAnnotation(name))
                || name.equals(RememberedValues.RESTORED_INTO)
                || name.equals(RememberedValues.KEEP)
                || name.equals(RememberedValues.DISCARD)
                || name.startsWith(CLEANUP_PREFIX)
                || name.startsWith(ChildRecord.PREFIX);
    }

    /** Tells whether a label or an annotation says which shard holds a resource. */
    public static boolean isClaimOfShard(String name) {
        return name.endsWith(".operatorlib.io/held-by") || name.endsWith(".operatorlib.io/released-by");
    }

    /** Tells whether the reconciler of a resource sees an annotation that must not be copied. */
    public static boolean areVisibleIn(Meta resource) {
        for (String name : resource.annotations().keySet()) {
            if (Remembered.isReconcilersAnnotation(name)) {
                return true;
            }
        }
        return false;
    }

    /** Removes the copies of a resource's remembered values from an object or a patch, and tells whether it had one. */
    public static boolean removeCopies(JsonObject written, Meta resource) {
        return areVisibleIn(resource) && removeBelow(written, resource.annotations());
    }

    /** Looks at each map, because pod templates and the specs of custom resources have annotations at any depth. */
    private static boolean removeBelow(JsonElement value, Map<String, String> annotations) {
        boolean found = false;
        if (value instanceof JsonArray items) {
            for (JsonElement item : items) {
                found |= removeBelow(item, annotations);
            }
        } else if (value instanceof JsonObject parent) {
            for (String name : List.copyOf(parent.keySet())) {
                JsonElement member = parent.get(name);
                if (member instanceof JsonObject map && map.entrySet().removeIf(entry -> isCopy(entry, annotations))) {
                    found = true;
                    if (map.isEmpty()) {
                        parent.remove(name); // as the codec leaves out an empty map
                    }
                }
                found |= removeBelow(member, annotations);
            }
        }
        return found;
    }

    private static boolean isCopy(Map.Entry<String, JsonElement> entry, Map<String, String> annotations) {
        return entry.getKey().startsWith(Remembered.PREFIX)
                && entry.getValue() instanceof JsonPrimitive text
                && text.getAsString().equals(annotations.get(entry.getKey()));
    }
}
