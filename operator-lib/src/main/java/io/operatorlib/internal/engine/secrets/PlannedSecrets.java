package io.operatorlib.internal.engine.secrets;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.steps.Step;
import java.util.ArrayList;
import java.util.List;

/** Finds the values that a plan writes into Secrets, before its first step: an earlier step may already send them to a system. */
public final class PlannedSecrets {
    private PlannedSecrets() {}

    /** Adds the values of these single steps to those that the attempt conceals, and the names of their objects to those that it spares. */
    public static void conceal(ReconcileAttempt attempt, List<Step> plan, StepTargets targets) {
        for (Step step : plan) {
            KindRef kind = targets.kindOf(step).orElse(null);
            if (kind != null && SeenSecrets.isSecret(kind)) {
                add(attempt, kind, step);
            }
        }
        attempt.secrets().sparePlanned(() -> listNames(plan));
    }

    private static List<String> listNames(List<Step> plan) {
        var names = new ArrayList<String>();
        for (Step step : plan) {
            if (step instanceof Step.OnBuilt built) {
                names.add(String.valueOf(built.object().getMetadata().getName()));
            }
        }
        return names;
    }

    private static void add(ReconcileAttempt attempt, KindRef kind, Step step) {
        try {
            switch (step) {
                case Step.Patch(var target, var patch, var _) ->
                    attempt.secrets().add(kind, target.key(), Codec.SHARED.encodePatch(patch));
                case Step.OnBuilt built -> {
                    KubernetesObject secret = built.object();
                    var key = new ResourceKey(
                            attempt.key().namespace(),
                            String.valueOf(secret.getMetadata().getName()));
                    attempt.secrets().add(kind, key, ObjectCodec.encode(Codec.SHARED, secret));
                }
                case Step.Delete _,
                        Step.Action _,
                        Step.DryRun _,
                        Step.Prune _,
                        Step.Remember _,
                        Step.ApplyExternal _,
                        Step.PruneExternal _,
                        Step.Expanded _,
                        Step.Wait _,
                        Step.Report _,
                        Step.Compound _,
                        Step.Together _,
                        Step.Independent _ -> {}
            }
        } catch (CodecException _) {
            // the step fails in the same way when its turn comes, and reports that
        }
    }
}
