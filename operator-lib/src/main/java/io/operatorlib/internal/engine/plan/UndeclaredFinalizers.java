package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Meta;
import io.operatorlib.Outcome;
import io.operatorlib.Selection;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.SecretNeed;
import io.operatorlib.internal.declarations.Watch;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.StepName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the finalizer for which a deletion waits in vain: this operator has stored it, and none of its controllers declares it any more.
 * Such a finalizer is only reported, because its cleanup may be the last backup.
 *
 * <p><b>Limits.</b> Nothing is reported if a controller can remove the finalizers of the kind by its own steps.
 */
public final class UndeclaredFinalizers {
    private static final String REASON = "FinalizerNotDeclared";

    private static final Set<String> OF_KUBERNETES = Set.of("foregroundDeletion", "orphan");

    private final KindRef kind;
    private final Writer writer;
    private final Set<String> declared;
    private final boolean isRemovedBySteps;

    /** @param controllers all of the operator */
    public UndeclaredFinalizers(KindRef kind, List<Declarations<?, ?>> controllers, Writer writer) {
        this.kind = kind;
        this.writer = writer;
        this.declared = controllers.stream()
                .filter(controller -> KindRef.of(controller.kind()).equals(kind))
                .flatMap(controller -> controller.finalizers().stream())
                .collect(Collectors.toSet());
        this.isRemovedBySteps = controllers.stream().anyMatch(controller -> plansForDeleted(controller, kind));
    }

    private static boolean plansForDeleted(Declarations<?, ?> controller, KindRef kind) {
        if (KindRef.of(controller.kind()).equals(kind)) {
            return controller.whileDeleted().isPresent() || controller.isImperative();
        }
        return Stream.<Selection<?, ?>>concat(
                        controller.owned().stream(),
                        controller.watches().stream().map(Watch::selection))
                .anyMatch(selection -> KindRef.of(selection).equals(kind));
    }

    /** The report for a deleted resource. It may take a request, because a cache lacks some managed fields. */
    public Optional<Failure> find(Meta resource) {
        List<String> unknown = resource.finalizers().stream()
                .filter(name -> !declared.contains(name)
                        && !OF_KUBERNETES.contains(name)
                        && !name.startsWith(SecretNeed.FINALIZER_PREFIX))
                .toList();
        if (isRemovedBySteps || unknown.isEmpty()) {
            return Optional.empty();
        }
        return writer.find(new ObjectRef(kind, resource.key()), resource.uid())
                .flatMap(live ->
                        unknown.stream().filter(name -> isOurs(live, name)).findFirst())
                .map(
                        name -> Failure.of(
                                StepName.of("Finalizers"),
                                Outcome.Cause.OTHER,
                                REASON,
                                "the deletion waits for the finalizer " + name
                                        + ", which this operator has stored and no longer"
                                        + " declares. Declare it with Controller.cleanup, or clean up by hand and remove the finalizer, which leaves its claims and Secrets behind"));
    }

    private boolean isOurs(JsonObject live, String finalizer) {
        String item = "v:" + new JsonPrimitive(finalizer);
        return ManagedFields.entries(live).stream()
                .anyMatch(entry -> writer.managers().ours(Json.text(entry, "manager"))
                        && Json.at(entry, "fieldsV1", "f:metadata", "f:finalizers", item) != null);
    }
}
