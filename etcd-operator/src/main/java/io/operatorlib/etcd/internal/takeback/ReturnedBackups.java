package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Lets an EtcdBackup adopt the CronJob, the ServiceAccount and the ConfigMap that an earlier one of its name has left. */
public final class ReturnedBackups {
    private static final List<Class<? extends KubernetesObject>> CHILDREN =
            List.of(V1CronJob.class, V1ServiceAccount.class, V1ConfigMap.class);

    private ReturnedBackups() {}

    /** Adds watches for objects that have the labels of the controller's children, but no owner. */
    public static <S, T> Controller<S, T> watchedBy(Controller<S, T> backups) {
        var controller = backups;
        for (var selection : backups.owned()) {
            controller = CHILDREN.contains(selection.seenAs()) ? watch(controller, selection) : controller;
        }
        return controller;
    }

    /** Adopts each such object that the plan applies, before the plan's own steps. */
    public static <S, T> Plan<T> addAdoptions(Observed<S, T> seen, Plan<T> plan) {
        var adoptions = Plan.<T>withoutStatus();
        for (var type : CHILDREN) {
            for (KubernetesObject left : seen.watched(type)) {
                var metadata = Ownership.change(Ownership.meta(left.getMetadata()), seen, true);
                adoptions = applies(plan, left) ? adoptions.patch(left, Map.of("metadata", metadata)) : adoptions;
            }
        }
        return adoptions.and(plan);
    }

    private static <S, T, K extends KubernetesObject, V> Controller<S, T> watch(
            Controller<S, T> controller, Selection<K, V> selection) {
        return controller.watches(selection, (Resource<S, T> backup, V object) -> {
            var meta = ((KubernetesObject) object).getMetadata();
            return backup.meta().namespace().equals(meta.getNamespace())
                    && Ownership.owners(meta).isEmpty();
        });
    }

    private static boolean applies(Plan<?> plan, KubernetesObject left) {
        return plan.applied(left.getClass()).stream()
                .anyMatch(object -> Objects.equals(
                        object.getMetadata().getName(), left.getMetadata().getName()));
    }
}
