package com.example.setting;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.ActionContext;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.PodClient;
import io.operatorlib.PodCommand;
import io.operatorlib.Pods;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.MinLength;
import io.operatorlib.crd.Pattern;
import io.operatorlib.leader.LeaderElection;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Keeps the value of each Setting in an etcd that can be reached only from inside its pod. A deleted Setting leaves its key. */
public final class SettingOperator {
    record SettingSpec(
            @MinLength(1) String pod,
            @Pattern("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$") String container,
            @MinLength(1) String value) {}

    record SettingStatus(boolean stored) {}

    static final Kind<SettingSpec, SettingStatus> SETTING =
            Kind.of("example.com", "v1", "Setting", SettingSpec.class, SettingStatus.class);

    private SettingOperator() {}

    // region exec-poll
    /** The value in etcd, which is empty for a missing key, or why etcd cannot be asked. */
    record Entry(String value, String obstacle) {}

    static Entry read(Observed<SettingSpec, SettingStatus> seen, PodClient pods) {
        List<V1Pod> found = seen.watched(V1Pod.class);
        if (found.isEmpty()) {
            return new Entry(
                    "", "the pod " + seen.spec().pod() + " is missing, or lacks the label example.com/settings");
        }
        if (!Pods.isReady(found.getFirst())) {
            String lastLine = pods.log(pod(seen), seen.spec().container(), 1);
            return new Entry("", "the pod is not ready: " + lastLine.strip());
        }
        var get = PodCommand.of(
                pod(seen),
                seen.spec().container(),
                "etcdctl",
                "get",
                seen.meta().name(),
                "--print-value-only");
        return new Entry(pods.exec(get).stdout().replaceFirst("\n\\z", ""), ""); // etcdctl adds a line break
    }

    static ResourceKey pod(Observed<SettingSpec, SettingStatus> seen) {
        return new ResourceKey(seen.meta().namespace(), seen.spec().pod());
    }
    // endregion

    // region exec-action
    record Put(String key, long generation) implements ExternalAction {}

    static Plan<SettingStatus> reconcile(Observed<SettingSpec, SettingStatus> seen) {
        Entry entry = seen.externalState(Entry.class).known().orElse(null);
        boolean stored = entry != null && entry.value().equals(seen.spec().value());
        var plan = Plan.of(new SettingStatus(stored));
        if (entry == null) {
            return plan.condition(Condition.unknown("Ready", "NotRead", "etcd has not answered"));
        }
        if (stored) {
            return plan.condition(Condition.ready(true, "Stored", ""));
        }
        plan = plan.condition(Condition.ready(false, "NotStored", entry.obstacle()));
        boolean reachable =
                entry.obstacle().isEmpty() && !seen.watched(V1Pod.class).isEmpty();
        return reachable ? plan.run(new Put(seen.meta().name(), seen.meta().generation())) : plan;
    }

    static void put(Put action, Observed<SettingSpec, SettingStatus> seen, ActionContext context) {
        var put = PodCommand.of(pod(seen), seen.spec().container(), "etcdctl", "put", action.key());
        context.pods().exec(put.input(seen.spec().value()).waitAtMost(Duration.ofSeconds(20)));
    }
    // endregion

    // region exec-operator
    static Operator operator() {
        var labelled = Selection.of(V1Pod.class).withLabel("example.com/settings");
        return Operator.named("setting-operator")
                .crd(Crd.hub(SETTING))
                .leaderElection(LeaderElection.lease("setting-operator"))
                .options(ControllerOptions.of(SETTING).podClientMay("exec", "log"))
                .controller(Controller.of(SETTING)
                        .referencesLocal(
                                labelled, setting -> Set.of(setting.spec().pod()))
                        .pollsPods(Entry.class, Duration.ofSeconds(10), Duration.ofSeconds(15), SettingOperator::read)
                        .concurrentPolls(16) // each one starts a process in a pod
                        .handles(Put.class, SettingOperator::put)
                        .reconcile(SettingOperator::reconcile));
    }
    // endregion

    static void main(String[] args) {
        operator().run(args);
    }
}
