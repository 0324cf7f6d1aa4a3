package io.operatorlib.enginetests.engine.generated;

import io.kubernetes.client.openapi.models.V1PodSpec;

/**
 * Makes one running pod unready, and ready again. The simulation decides readiness by the pod's spec alone, and few fields of that spec
 * can change. {@code activeDeadlineSeconds} may decrease, so an odd deadline stands for a failing readiness probe.
 */
final class Readiness {
    /** Even, and longer than any run. */
    private static final long FIRST_DEADLINE_SECONDS = 1_000_000;

    private Readiness() {}

    static boolean fails(V1PodSpec pod) {
        Long deadline = pod.getActiveDeadlineSeconds();
        return deadline != null && deadline % 2 == 1;
    }

    static boolean fails(Item pod) {
        return readDeadline(pod) % 2 == 1;
    }

    static void toggle(Cluster cluster, Item pod) {
        cluster.patch(pod.path(), "{'spec':{'activeDeadlineSeconds':" + (readDeadline(pod) - 1) + "}}");
    }

    private static long readDeadline(Item pod) {
        String deadline = pod.at("spec.activeDeadlineSeconds");
        return deadline.isEmpty() ? FIRST_DEADLINE_SECONDS : Long.parseLong(deadline);
    }
}
