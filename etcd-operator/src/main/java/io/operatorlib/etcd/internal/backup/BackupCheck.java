package io.operatorlib.etcd.internal.backup;

import io.operatorlib.etcd.internal.cluster.spec.TemplateRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates the spec of a backup. Old manifests may have any content, so the schema of the CRD cannot refuse it. */
public final class BackupCheck {
    private BackupCheck() {}

    /** All problems of a spec in one text, with what to do; empty if it is valid. */
    public static Optional<String> problem(BackupSpec spec, SnapshotSource source) {
        var problems = new ArrayList<String>();
        boolean named = spec.cluster() != null && !spec.cluster().isBlank();
        boolean reached = spec.endpoints() != null && !spec.endpoints().isEmpty();
        if (!named && !reached) {
            problems.add("spec.cluster is missing: set it to the name of an EtcdCluster in this namespace");
        } else if (named && !reached && source.resource().isEmpty()) {
            problems.add("there is no EtcdCluster " + spec.cluster()
                    + " in this namespace: create it, or correct spec.cluster");
        }
        spec.access().problem("spec.").ifPresent(problems::add);
        problems.addAll(
                TemplateRules.BACKUP.problems("spec.pod.template", spec.ownPod().template()));
        source.resource()
                .ifPresent(cluster -> problems.addAll(cluster.inherited().problems()));
        problems.addAll(schedule(spec.schedule()));
        if (spec.isContinuous() && reached && source.resource().isEmpty()) {
            problems.add(
                    "spec.schedule.continuous needs an EtcdCluster of this namespace: remove it, or name the cluster"
                            + " in spec.cluster and remove spec.endpoints");
        }
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }

    private static List<String> schedule(BackupSpec.@Nullable Schedule schedule) {
        if (schedule == null) {
            return List.of();
        }
        boolean cron = schedule.cron() != null && !schedule.cron().isBlank();
        if (cron == (schedule.intervalSeconds() != null)) {
            return List.of("spec.schedule needs either intervalSeconds or cron, and has "
                    + (cron ? "both: remove one of them" : "neither: set one of them"));
        }
        if (!cron && schedule.timeZone() != null) {
            return List.of("spec.schedule.timeZone applies only to cron: remove it");
        }
        return List.of();
    }
}
