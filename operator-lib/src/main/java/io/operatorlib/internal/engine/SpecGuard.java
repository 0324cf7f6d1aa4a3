package io.operatorlib.internal.engine;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.SchemaRevision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds back a resource whose reconciler would see less than the user has declared, and would undo the rest. Each kind
 * whose CRD has a schema revision has one.
 *
 * <p><b>Guarantees.</b> No plan is made for a spec that sets a field of a later revision, or that has lost a field without a new
 * generation. The API server causes such a loss when any client writes the resource while an older CRD is installed.
 *
 * <p><b>Limits.</b> Only a process that has reconciled the whole spec notices a loss. Later processes learn of it from the
 * condition {@code Reconciled}: the status is the one place that every operator may write, and here it can only prevent writes.
 */
final class SpecGuard {
    private static final KindRef CRDS =
            new KindRef("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", false);
    private static final String STEP = "Observe";

    /** Keeps a message readable if each item of a long list has the field. */
    private static final int MAX_NAMED = 10;

    private final KubeClient client;
    private final ResourceKey crd;
    private final long revision;
    private final String version;
    private final SpecSchema schema;
    private final Map<ResourceKey, Declared> accepted = new ConcurrentHashMap<>();
    private final Map<ResourceKey, Declared> withUnknownFields = new ConcurrentHashMap<>();

    /**
     * A spec, as text because that takes a tenth of the memory.
     *
     * @param edit the generation, without the one that a deletion adds
     */
    private record Declared(String uid, long edit, String spec) {}

    /** @param own the manifest of the operator's CRD */
    SpecGuard(KubeClient client, JsonObject own, String version) {
        this.client = client;
        this.crd = Json.key(own);
        this.revision = SchemaRevision.of(own);
        this.version = version;
        this.schema = SpecSchema.of(own, version);
    }

    /** Returns why the resource must not be reconciled. Reads the installed CRD if a new spec has unknown fields. */
    Optional<Failure> check(JsonObject resource) {
        JsonObject spec = Json.object(resource, "spec");
        boolean deleting = Json.deleting(resource);
        long edit = Json.number(0, resource, "metadata", "generation") - (deleting ? 1 : 0);
        var now = new Declared(Json.uid(resource), edit, spec.toString());
        Declared before = accepted.get(Json.key(resource));
        if (now.equals(before)) {
            return Optional.empty();
        }
        Optional<Failure> failure;
        if (before == null || !before.uid().equals(now.uid())) {
            failure = findReportedLoss(resource, edit);
        } else {
            failure = before.edit() == edit ? findLoss(before, spec) : Optional.empty();
        }
        failure = failure.or(() -> findUnknownFields(spec)).or(() -> findLostUnknownFields(Json.key(resource), now));
        if (failure.filter(why -> why.reason().equals(Failure.UNKNOWN_FIELDS)).isPresent()) {
            withUnknownFields.put(Json.key(resource), now);
        } else if (failure.isEmpty()) {
            withUnknownFields.remove(Json.key(resource));
            accepted.put(Json.key(resource), now);
        }
        return failure;
    }

    private Optional<Failure> findLoss(Declared before, JsonObject spec) {
        return reportLoss(before, schema.findLost("spec", Json.parse(before.spec()), spec));
    }

    private Optional<Failure> findLostUnknownFields(ResourceKey key, Declared now) {
        return Optional.ofNullable(withUnknownFields.get(key))
                .filter(held -> held.uid().equals(now.uid()) && held.edit() == now.edit())
                .flatMap(held -> reportLoss(held, schema.findUnknown("spec", Json.parse(held.spec()), schema)));
    }

    private static Optional<Failure> reportLoss(Declared before, List<String> lost) {
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(Failure.untilChanged(
                        STEP,
                        Failure.SPEC_PRUNED,
                        name(lost)
                                + " disappeared without an edit, as happens under an older CRD. Nothing is changed until"
                                + " you apply the resource's manifest again, or edit its spec" + mark(before.edit())));
    }

    private static Optional<Failure> findReportedLoss(JsonObject resource, long edit) {
        return Json.objects(resource, "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "reason").equals(Failure.SPEC_PRUNED)
                        && Json.text(condition, "message").endsWith(mark(edit)))
                .findFirst()
                .map(condition -> Failure.untilChanged(
                        STEP,
                        Failure.SPEC_PRUNED,
                        Json.text(condition, "message").replaceFirst("^" + STEP + ": ", "")));
    }

    /** Ends the report of a loss. The condition's own generation would also count a deletion. */
    private static String mark(long edit) {
        return " (spec of generation " + edit + ")";
    }

    private Optional<Failure> findUnknownFields(JsonObject spec) {
        List<String> unknown = schema.findUnknown("spec", spec, schema);
        if (spec.isEmpty() || unknown.isEmpty()) {
            return Optional.empty();
        }
        try {
            JsonObject installed = client.get(CRDS, crd);
            unknown = SchemaRevision.of(installed) > revision
                    ? schema.findUnknown("spec", spec, SpecSchema.of(installed, version))
                    : List.of();
        } catch (ApiException e) {
            if (e.code() != 403) { // without the CRD, every unknown field counts
                throw e;
            }
        }
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of(Failure.untilChanged(
                        STEP,
                        Failure.UNKNOWN_FIELDS,
                        "this operator has the schema revision " + revision + ", which lacks " + name(unknown)
                                + ". Nothing is changed until you upgrade the operator, or remove these fields"));
    }

    private static String name(List<String> fields) {
        return fields.size() <= MAX_NAMED
                ? String.join(", ", fields)
                : String.join(", ", fields.subList(0, MAX_NAMED)) + " and " + (fields.size() - MAX_NAMED) + " more";
    }

    void forget(ResourceKey key) {
        accepted.remove(key);
        withUnknownFields.remove(key);
    }
}
