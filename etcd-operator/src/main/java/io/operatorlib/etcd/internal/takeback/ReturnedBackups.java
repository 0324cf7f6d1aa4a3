package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.Step;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Lets an EtcdBackup adopt the CronJob, the ServiceAccount and the ConfigMap that an earlier one of its name has left. */
public final class ReturnedBackups {
    private ReturnedBackups() {}

    /** @param backups has its reconciler, and owns only objects with the label of backups */
    public static <S, T> Controller<S, T> of(Controller<S, T> backups) {
        var usual = Objects.requireNonNull(backups.reconciler());
        var whole = backups.owned().stream()
                .filter(selection -> selection.seenAs().equals(selection.type())
                        && !selection.labels().isEmpty())
                .toList();
        var controller = backups;
        for (var selection : whole) {
            controller = watch(controller, selection);
        }
        return controller.reconcile(seen -> {
            var plan = usual.reconcile(seen);
            var adoptions = Plan.<T>withoutStatus();
            for (var selection : whole) {
                for (KubernetesObject left : seen.watched(selection.type())) {
                    var metadata = Ownership.change(Ownership.meta(left.getMetadata()), seen, true);
                    adoptions = applies(plan.steps(), left)
                            ? adoptions.patch(left, Map.of("metadata", metadata))
                            : adoptions;
                }
            }
            return adoptions.and(plan);
        });
    }

    private static <S, T, K extends KubernetesObject, V> Controller<S, T> watch(
            Controller<S, T> controller, Selection<K, V> selection) {
        return controller.watches(selection, (Resource<S, T> backup, V object) -> {
            var meta = ((KubernetesObject) object).getMetadata();
            return backup.meta().namespace().equals(meta.getNamespace())
                    && Ownership.owners(meta).isEmpty();
        });
    }

    private static boolean applies(List<Step> steps, KubernetesObject left) {
        return steps.stream()
                .anyMatch(step -> step instanceof Step.Independent group
                        ? applies(group.steps(), left)
                        : step instanceof Step.Apply apply
                                && left.getClass().isInstance(apply.object())
                                && Objects.equals(
                                        apply.object().getMetadata().getName(),
                                        left.getMetadata().getName()));
    }
}
