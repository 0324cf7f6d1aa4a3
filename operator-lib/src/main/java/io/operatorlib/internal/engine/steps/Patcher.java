package io.operatorlib.internal.engine.steps;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.secrets.ProtectedKeys;
import io.operatorlib.internal.engine.write.NoOpWriteCache;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.NamedItems;
import io.operatorlib.internal.fields.OwnAnnotations;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.Step;
import java.util.Map;
import java.util.Optional;

/** Merge-patches an observed object, unless that would change nothing. */
record Patcher(ObjectWriter objects, Writer writer, Codec codec) {
    /** @param items whether lists of items with names are merged by their names */
    boolean patch(ReconcileAttempt attempt, Step.Target of, Map<String, ?> change, boolean items, Snapshot<?, ?> from) {
        ObjectRef target = objects.targets()
                .target(of)
                .orElseThrow(() -> new StaleObservationException(of.key() + " no longer exists"));
        JsonObject patch = codec.encodePatch(change);
        OwnAnnotations.removeCopies(patch, from.meta());
        Owners.checkScope(new ObjectRef(writer.client().located(target.kind()), target.key()), patch, from.meta());
        JsonObject content = patch;
        Optional<JsonObject> live = objects.live(attempt, target);
        if (items) {
            JsonObject there = live.orElseThrow(() -> new StaleObservationException(target + " no longer exists"));
            patch = NamedItems.mergePatch(there, patch);
        }
        String owner = from.meta().uid();
        boolean adopts = Owners.include(patch, owner)
                && live.filter(there -> Owners.include(there, owner)).isEmpty();
        if (adopts) {
            objects.requireOwner(attempt, from, true);
        }
        JsonObject guarded = guard(patch, of);
        if (live.isPresent()) {
            JsonObject there = live.get();
            if (!Json.uid(there).equals(of.uid())) {
                throw new StaleObservationException(target + " has been replaced by another object");
            }
            new ProtectedKeys(objects, writer).checkPatch(attempt, target, there, patch, from);
            if (Json.equal(Json.merged(there, patch), there)
                    || writer.noOpWrites().test(target, NoOpWriteCache.Part.PATCHED, guarded, there)) {
                writer.unstable().unchanged(attempt.key(), target, NoOpWriteCache.Part.PATCHED);
                return false;
            }
        }
        try {
            writer.paced(
                    attempt,
                    target,
                    NoOpWriteCache.Part.PATCHED,
                    content,
                    live.orElseGet(JsonObject::new),
                    () -> writer.mergePatch(attempt, target, guarded));
        } catch (ApiException e) {
            if (e.conflict() || e.notFound()) {
                throw new StaleObservationException(e.status());
            }
            throw ObjectWriter.served(target, e);
        }
        return true;
    }

    private static JsonObject guard(JsonObject patch, Step.Target of) {
        JsonObject meta = Json.with(Json.object(patch, "metadata"), "uid", new JsonPrimitive(of.uid()));
        return Json.with(patch, "metadata", meta);
    }
}
