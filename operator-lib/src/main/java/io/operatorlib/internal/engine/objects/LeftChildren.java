package io.operatorlib.internal.engine.objects;

import com.google.gson.JsonObject;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ObjectRef;

/**
 * Keeps a new resource from the claims and Secrets that have outlived a deleted one only by their {@link CleanupHold}. The user has to decide, who may
 * have deleted that resource to be rid of the data, or may have no other copy of it.
 */
public final class LeftChildren {
    private LeftChildren() {}

    /** Throws {@link StepRefusedException} if the object is such a child, and the user has not decided. */
    public static void check(ObjectRef target, JsonObject live, Snapshot<?, ?> from) {
        String uid = from.meta().uid();
        if (CleanupHold.of(live).filter(hold -> !hold.uid().equals(uid)).isPresent()
                && Owners.references(live).isEmpty()
                && !from.meta().deleting()
                && !areWantedBy(from)) {
            throw new StepRefusedException(
                    StepRefusedException.RECREATED,
                    target
                            + " has the data of a deleted resource, and was held for its cleanup. To use that data, annotate"
                            + " this resource with " + RememberedValues.KEEP + "=" + uid
                            + ". To start afresh, delete the object");
        }
    }

    /** Tells whether a user has declared that a resource continues with the data of its predecessor. */
    public static boolean areWantedBy(Snapshot<?, ?> from) {
        return Json.text(from.object(), "metadata", "annotations", RememberedValues.KEEP)
                .equals(from.meta().uid());
    }
}
