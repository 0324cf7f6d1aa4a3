package io.operatorlib.internal.steps;

import com.google.common.collect.Lists;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sorts the applies of a plan into groups whose members need no order among themselves. */
public final class ApplyGroups {
    /** The most requests that one reconcile has in flight. The client keeps the connections for eight such workers. */
    private static final int LARGEST = 8;

    /** These change how later requests are answered: a webhook would refuse the workload that is to serve it. */
    private static final Set<String> SERVER_EXTENSIONS =
            Set.of("admissionregistration.k8s.io", "apiregistration.k8s.io");

    /** The order in which objects have to exist. */
    private enum Rank {
        SCOPE,
        PLAIN,
        /** The API server checks a binding against its role, and a token without its account is deleted. */
        DEPENDENT,
        /** Has pods, as a custom resource may. */
        WORKLOAD
    }

    private ApplyGroups() {}

    /** Sorts each run of applies by what depends on what, and joins its groups. The reports among them follow the run, and all other steps keep their places. */
    public static List<Step> arrange(List<Step> steps) {
        var arranged = new ArrayList<Step>();
        var run = new EnumMap<Rank, List<Step>>(Rank.class);
        var reports = new ArrayList<Step>();
        for (Step step : steps) {
            if (step instanceof Step.Report && !run.isEmpty()) {
                reports.add(step);
                continue;
            }
            for (Step member : step instanceof Step.Together ? step.parts() : List.of(step)) {
                KubernetesObject object = findMovable(member);
                if (object != null) {
                    run.computeIfAbsent(rank(object), _ -> new ArrayList<>()).add(member);
                }
            }
            if (findMovable(step) == null) {
                run.values().forEach(peers -> addPeers(peers, arranged));
                run.clear();
                arranged.addAll(reports);
                reports.clear();
                if (!(step instanceof Step.Together)) {
                    arranged.add(step);
                }
            }
        }
        run.values().forEach(peers -> addPeers(peers, arranged));
        arranged.addAll(reports);
        return arranged;
    }

    private static @Nullable KubernetesObject findMovable(Step step) {
        return switch (step) {
            case Step.RollOut rollout when !rollout.awaited() && !keepsPlace(rollout.workload()) -> rollout.workload();
            case Step.Apply(var object) when !keepsPlace(object) -> object;
            case Step.OnBuilt _,
                    Step.OnObserved _,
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
                    Step.Independent _ -> null;
        };
    }

    /** A Job does something, so the steps around it may rely on its place. */
    private static boolean keepsPlace(KubernetesObject object) {
        return kindOf(object).equals("Job")
                || ObjectCodec.kindOf(object)
                        .filter(kind -> SERVER_EXTENSIONS.contains(kind.group()))
                        .isPresent();
    }

    /** Keeps the order among the applies of one object. */
    private static void addPeers(List<Step> peers, List<Step> arranged) {
        var namespacesByName = new HashMap<String, Set<String>>();
        int start = 0;
        for (int i = 0; i < peers.size(); i++) {
            KubernetesObject object = Objects.requireNonNull(findMovable(peers.get(i)));
            String name = ObjectCodec.kindOf(object).map(KindRef::kind).orElse("") + " "
                    + object.getMetadata().getName();
            // a namespace that is left to the engine may be any of the others
            String namespace = Objects.toString(object.getMetadata().getNamespace(), "");
            Set<String> taken = namespacesByName.get(name);
            if (taken != null && (namespace.isEmpty() || taken.contains("") || taken.contains(namespace))) {
                addDistinct(peers.subList(start, i), arranged);
                namespacesByName.clear();
                start = i;
            }
            namespacesByName.computeIfAbsent(name, _ -> new HashSet<>()).add(namespace);
        }
        addDistinct(peers.subList(start, peers.size()), arranged);
    }

    /** Only a plain apply joins a group. A rollout does not, because it may also write to the resource, which only one thread does. */
    private static void addDistinct(List<Step> peers, List<Step> arranged) {
        var applies = new ArrayList<Step.Apply>();
        for (Step step : peers) {
            if (step instanceof Step.Apply apply) {
                applies.add(apply);
            } else {
                addGroups(List.copyOf(applies), arranged);
                applies.clear();
                arranged.add(step);
            }
        }
        addGroups(List.copyOf(applies), arranged);
    }

    private static void addGroups(List<Step.Apply> applies, List<Step> arranged) {
        for (List<Step.Apply> group : Lists.partition(applies, LARGEST)) {
            arranged.add(group.size() > 1 ? new Step.Together(List.copyOf(group)) : group.get(0));
        }
    }

    /** Empty for all custom kinds. */
    private static String kindOf(KubernetesObject object) {
        return ObjectCodec.kindOf(object)
                .flatMap(BuiltInKinds::known)
                .map(KindRef::kind)
                .orElse("");
    }

    private static Rank rank(KubernetesObject object) {
        if (object instanceof V1Secret secret && "kubernetes.io/service-account-token".equals(secret.getType())) {
            return Rank.DEPENDENT;
        }
        return switch (kindOf(object)) {
            case "Namespace", "CustomResourceDefinition" -> Rank.SCOPE;
            case "RoleBinding", "ClusterRoleBinding" -> Rank.DEPENDENT;
            case "",
                    "Pod",
                    "Deployment",
                    "StatefulSet",
                    "DaemonSet",
                    "ReplicaSet",
                    "ReplicationController",
                    "CronJob" -> Rank.WORKLOAD;
            default -> Rank.PLAIN;
        };
    }
}
