package io.operatorlib.internal.engine.plan;

import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.FieldManagers;
import io.operatorlib.internal.engine.write.Siblings;
import io.operatorlib.internal.formats.ClaimsOfRecord;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.steps.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Tracks which Jobs and generated Secrets a controller has records of, so that pruning can forget them.
 *
 * <p><b>Format.</b> A record itself names neither its controller nor the namespace of its child, and several controllers or operators
 * can share a resource. So each such child has a further remembered value: {@code Kind/namespace/name/controller}. The namespace is
 * empty if it is that of the resource, and the controller is a hash.
 */
final class ChildRecords {
    static final KindRef JOBS = BuiltInKinds.of(V1Job.class);
    static final KindRef NAMESPACES = BuiltInKinds.of(V1Namespace.class);
    private static final KindRef SECRETS = BuiltInKinds.of(V1Secret.class);

    private final ObjectWriter objects;
    private final Siblings siblings;
    private final String controller;

    ChildRecords(KindRef primary, ObjectWriter objects) {
        FieldManagers managers = objects.writer().managers();
        this.objects = objects;
        this.siblings = managers.siblings(primary);
        this.controller = Remembered.hashed(
                "by",
                managers.operator() + " " + managers.identity(objects.writer().applier()));
    }

    /** Notes that this controller plans a Job, or a Secret of which the resource has a record. */
    void track(ReconcileAttempt attempt, ObjectRef child, Snapshot<?, ?> from) {
        boolean recorded = child.kind().equals(JOBS)
                || objects.remembered(attempt, objects.keyOf("secret", child.key(), from), from)
                        .isPresent();
        if (recorded && !from.meta().deleting()) {
            objects.remember(attempt, keyOf(child, from), format(child, from), from);
        }
    }

    boolean isTracked(ReconcileAttempt attempt, ObjectRef child, Snapshot<?, ?> from) {
        return objects.remembered(attempt, keyOf(child, from), from).isPresent();
    }

    /** The tracked children that neither this plan names, nor the plan of a controller to which a release may have moved them. */
    List<ObjectRef> findUnplanned(ReconcileAttempt attempt, List<Step> plan, Snapshot<?, ?> from) {
        var children = new LinkedHashSet<ObjectRef>();
        objects.memory().read(attempt, from).values().forEach((key, entry) -> {
            String[] parts = entry.split("/", -1);
            if (parts.length == 4 && parts[3].equals(controller)) {
                var child = new ObjectRef(
                        parts[0].equals(JOBS.kind()) ? JOBS : SECRETS,
                        new ResourceKey(parts[1].isEmpty() ? from.key().namespace() : parts[1], parts[2]));
                if (key.equals(keyOf(child, from))) {
                    children.add(child);
                }
            }
        });
        if (!children.isEmpty()) {
            objects.targets().namedBy(plan, from.meta()).forEach(children::remove);
        }
        return children.stream()
                .filter(child -> isUnwanted(attempt, child, from))
                .toList();
    }

    private boolean isUnwanted(ReconcileAttempt attempt, ObjectRef child, Snapshot<?, ?> from) {
        Siblings.Verdict verdict = siblings.judgeOwn(objects.writer().applier(), from.meta(), child);
        if (verdict == Siblings.Verdict.LATER) {
            attempt.repeatAfter(Pruner.SIBLING_WAIT);
        }
        return verdict == Siblings.Verdict.PRUNE;
    }

    /** Reserves the key of a recorded action for this controller. Returns false if another controller of the resource uses it. */
    boolean claimKey(String key, Snapshot<?, ?> from) {
        return siblings.claimKey(objects.writer().applier(), from.key(), key);
    }

    /** Forgets all records of a child, and tells whether it had one. */
    boolean forget(ReconcileAttempt attempt, ObjectRef child, Snapshot<?, ?> from) {
        var keys = new ArrayList<>(List.of(keyOf(child, from)));
        for (String topic : child.kind().equals(JOBS) ? JobRun.TOPICS : List.of("secret")) {
            String record = objects.keyOf(topic, child.key(), from);
            keys.add(record);
            keys.add(ClaimsOfRecord.keyOf(record));
        }
        return objects.memory().forget(attempt, keys, from);
    }

    private String format(ObjectRef child, Snapshot<?, ?> from) {
        String namespace = child.key().namespace().equals(from.key().namespace())
                ? ""
                : child.key().namespace();
        return String.join("/", child.kind().kind(), namespace, child.key().name(), controller);
    }

    private String keyOf(ObjectRef child, Snapshot<?, ?> from) {
        return Pruner.keyOf(format(child, from), child.key());
    }
}
