package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.UnreadValues;
import io.operatorlib.internal.log.Loggers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Finds what an object has and its decoded form lacks: a status that does not fit its type, and {@link UnreadValues} of a spec.
 */
public final class IncompleteReads {
    private static final Logger LOG = Loggers.get(IncompleteReads.class);

    /** Keeps a message readable if a whole configuration is lost. */
    private static final int MOST_NAMED = 10;

    private final Codec codec;

    private final Set<Kind<?, ?>> logged = ConcurrentHashMap.newKeySet();

    IncompleteReads(Codec codec) {
        this.codec = codec;
    }

    /**
     * Checks that the reconciler would see all values of a spec.
     *
     * @throws UndecodableException if a value would be lost
     */
    public void checkSpec(Kind<?, ?> kind, JsonObject resource) {
        List<String> paths = UnreadValues.findInSpec(kind.spec(), resource);
        if (paths.isEmpty()) {
            return;
        }
        String problem =
                "only Jackson can read " + String.join(", ", paths.subList(0, Math.min(paths.size(), MOST_NAMED)))
                        + (paths.size() > MOST_NAMED ? " and " + (paths.size() - MOST_NAMED) + " more" : "")
                        + " into the operator's classes: add operator-lib-fabric8 to the operator, and declare the kind with Fabric8.kind";
        throw new UndecodableException(kind.kind() + " " + Json.key(resource), new CodecException("", problem));
    }

    /** The entry of {@link io.operatorlib.Observed#unknown} for an object that was decoded without its status. */
    Optional<String> checkStatus(Kind<?, ?> kind, JsonObject object) {
        Optional<String> problem = codec.findStatusProblem(kind, object)
                .map(why -> "the status of " + kind.kind() + " " + Json.key(object) + " cannot be read: " + why);
        if (problem.isPresent() && logged.add(kind)) {
            LOG.warn(
                    "a status does not fit its type; further ones of this kind are not logged problem=\"{}\"",
                    problem.get());
        }
        return problem;
    }
}
