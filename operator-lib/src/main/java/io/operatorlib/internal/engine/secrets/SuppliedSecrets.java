package io.operatorlib.internal.engine.secrets;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.observe.UnownedSecrets;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.Step;
import java.util.List;
import java.util.Map;

/**
 * The Secrets that users have supplied for {@code generate} steps. A reconciler sees them among its owned objects, and cannot tell
 * them from those that it has generated.
 *
 * <p><b>Guarantees.</b> A step deletes none of them while the observation shows it as owned.
 */
public record SuppliedSecrets(ObjectWriter objects, Writer writer) {
    /** Tells whether an observed object is such a Secret. */
    public boolean include(ReconcileAttempt attempt, ObjectRef target, String uid, Snapshot<?, ?> from) {
        if (!UnownedSecrets.isSecret(target.kind())) {
            return false;
        }
        String shown =
                from.seen().remembered(UnownedSecrets.memoryOf(from.key())).orElse("");
        if (!UnownedSecrets.isOf(UnownedSecrets.parse(shown).get(target.key()), uid)) {
            return false;
        }
        ProtectedKeys keys = new ProtectedKeys(objects, writer);
        return writer.find(target, uid) // a cache lacks some managed fields
                .filter(live -> !keys.isOurs(
                        live,
                        keys.remembered(attempt, target, from),
                        from.meta().uid()))
                .isPresent();
    }

    /**
     * Takes the place of a deletion. If the resource no longer needs the Secret, that leaves its observation, because the reconciler
     * may wait until it is gone.
     *
     * @return whether that changed something
     */
    public boolean spare(ReconcileAttempt attempt, ObjectRef target, List<Step> plan, Snapshot<?, ?> from) {
        String problem = "a user has supplied it, so the operator neither deletes nor rotates it";
        objects.warnings().warnOnce(problem, target.toString());
        attempt.warn(
                StepRefusedException.SECRET_PROTECTED, target + " stays: " + problem + ". Change or delete it by hand");
        if (!from.meta().deleting()
                && !SecretGenerator.plannedFor(target.key(), plan, from.meta()).isEmpty()) {
            return false;
        }
        String memory = UnownedSecrets.memoryOf(from.key());
        Map<ResourceKey, String> shown =
                UnownedSecrets.parse(objects.remembered(attempt, memory, from).orElse(""));
        shown.remove(target.key());
        boolean changed =
                objects.memory().remember(attempt, memory, shown.isEmpty() ? null : UnownedSecrets.format(shown), from);
        new ProtectedKeys(objects, writer).retire(attempt, target, from);
        return changed;
    }
}
