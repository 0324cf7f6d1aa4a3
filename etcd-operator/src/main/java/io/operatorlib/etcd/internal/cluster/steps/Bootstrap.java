package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.TokenKey;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Bootstraps a cluster, once. {@link BootstrapRecord} describes the states.
 *
 * <p><b>Guarantees.</b> A pod that could start a new etcd cluster is created only after the bootstrap record, and runs only
 * after its UID is in that record. If a cluster has pods or volumes but no record, the record is recreated as that of a
 * cluster that has formed. A bootstrap is wiped only while the pods that can have served are fewer than a quorum.
 */
public final class Bootstrap {
    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final ClusterView view;

    private Bootstrap(ClusterView view) {
        this.view = view;
        this.seen = view.seen();
        this.inventory = view.inventory();
    }

    /** @param view of a cluster whose etcd has never answered, or whose record is missing */
    public static Contribution of(ClusterView view) {
        var bootstrap = new Bootstrap(view);
        if (view.findRecord().isEmpty()) {
            return bootstrap.withoutRecord();
        }
        var record = view.record();
        if (record.wiping()) {
            return bootstrap.continueWipe(view.map(), record);
        }
        return record.isArmed() ? bootstrap.awaitSeeds(view.map(), record) : bootstrap.prepareSeeds(view.map(), record);
    }

    /** Why an edit cannot reach seed members that are stuck; empty if it can, or if there is none. */
    public static Optional<String> findRefusal(ClusterView view) {
        if (!view.hasStarted()
                || view.hasFormed()
                || view.findMembership().isPresent()
                || new Bootstrap(view).neverFormed(view.record())) {
            return Optional.empty();
        }
        var corrections = new Corrections(view);
        var declared = view.declared();
        return view.inventory().pods().values().stream()
                .filter(corrections::isStuck)
                .map(PodView::name)
                .filter(seed -> MemberChange.between(view.template(seed), declared) != MemberChange.NONE
                        && corrections.findRestartable(seed).isEmpty())
                .findFirst()
                .map(
                        seed -> "the cluster has not formed, but " + seed + " may have data that this edit would lose: "
                                + String.join("; ", view.template(seed).differences(declared))
                                + ". To start without data, delete the EtcdCluster with its volume claims, and create it again");
    }

    /** There is no bootstrap record: creates one. */
    private Contribution withoutRecord() {
        if (!inventory.names().isEmpty()) {
            return recreateRecord();
        }
        int size = SpecCheck.size(seen.spec());
        if (size == 0) {
            return Contribution.waiting(
                    Plan.withoutStatus(), Reason.HIBERNATED, "the cluster has not started, because spec.size is 0");
        }
        var initialData = view.initialData();
        var problem = initialData.problem(seen.spec()).or(this::askForTls);
        if (problem.isPresent()) {
            return Contribution.blocked(Reason.SPEC_INVALID, problem.get());
        }
        var unavailable = initialData.unavailable(seen.spec()).or(() -> TokenKey.findWait(seen));
        if (unavailable.isPresent()) {
            return Contribution.waiting(Plan.withoutStatus(), Reason.BOOTSTRAPPING, unavailable.get());
        }
        var tls = ClusterTls.of(seen);
        if (!tls.problems().isEmpty()) {
            return Contribution.blocked(Reason.SECRET_INVALID, String.join("; ", tls.problems()));
        }
        if (seen.spec().tls() != null && tls.trust().isEmpty()) {
            return Contribution.waiting(Plan.withoutStatus(), Reason.BOOTSTRAPPING, "certificates are being issued");
        }
        var source = initialData.source(seen.spec());
        // the other members join the one that restores the snapshot, so that all have the same data
        int seeds = source.isPresent() ? 1 : size;
        var names = MemberNames.draw(seen.meta().name(), seen.nonce(), seeds, List.of());
        String token = seen.meta().uid() + "-" + MemberNames.suffix(seen.nonce());
        var record = BootstrapRecord.of(seen, names, token, MemberTemplate.of(seen), source);
        var plan = ClusterResources.plan(seen, seeds).create(record.configMap(seen));
        if (seen.lastOutcome() instanceof Outcome.Failed) {
            // each attempt draws other names: a status that has them would change for as long as a write is refused
            return Contribution.waiting(
                    seeds(plan, record), Reason.BOOTSTRAPPING, "the objects of the cluster are being created");
        }
        return Contribution.waiting(
                seeds(plan, record),
                Reason.BOOTSTRAPPING,
                "bootstrapping with the seed members " + String.join(", ", record.seeds()));
    }

    /** Data from a snapshot has clients already. With TLS they might be locked out, and without it the data would be open. */
    private Optional<String> askForTls() {
        return Optional.of(
                        "spec.restoreFrom needs spec.tls.clients, because the restored data has clients already: set it to"
                                + " Required if they use TLS, or to Disabled if they connect in plain text")
                .filter(_ -> seen.spec().restoreFrom() != null
                        && !seen.spec().statesTls()
                        && !seen.spec().hasLegacyDefaults());
    }

    /** The record exists, and is not armed: the seed members' pods still have their scheduling gates. */
    private Contribution prepareSeeds(V1ConfigMap map, BootstrapRecord record) {
        boolean opened = inventory.pods().values().stream()
                .anyMatch(pod -> record.seeds().contains(pod.name()) && !pod.gated());
        if (!opened && specChanged(record)) {
            return wipe(map);
        }
        boolean complete = record.seeds().stream().allMatch(this::exists);
        var plan = ClusterResources.plan(seen, record.seeds().size());
        if (!complete && !opened) {
            return Contribution.waiting(
                    seeds(plan, record), Reason.BOOTSTRAPPING, "the pods of the seed members are being created");
        }
        var uids = new TreeMap<String, String>();
        inventory.pods().values().stream()
                .filter(pod -> record.seeds().contains(pod.name()))
                .forEach(pod -> uids.put(pod.name(), pod.uid()));
        plan = plan.patch(map, BootstrapRecord.arm(uids));
        for (String seed : uids.keySet()) {
            plan = openGate(plan, seed);
        }
        return Contribution.waiting(plan, Reason.BOOTSTRAPPING, "the seed members are being started");
    }

    /** The record is armed, and etcd has never answered a quorum read. */
    private Contribution awaitSeeds(V1ConfigMap map, BootstrapRecord record) {
        if (specChanged(record) && neverFormed(record)) {
            return wipe(map);
        }
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var seed : record.armed().entrySet()) {
            var pod = inventory.pods().get(seed.getKey());
            if (pod != null && pod.gated() && pod.uid().equals(seed.getValue())) {
                plan = openGate(plan, seed.getKey());
            }
        }
        return UnreachableCluster.of(view).with(plan).and(Corrections.of(view));
    }

    /** The bootstrap is being undone: its pods are deleted, then its volumes, then the record. */
    private Contribution continueWipe(V1ConfigMap map, BootstrapRecord record) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        if (mayHaveRun(record) >= Quorum.of(record.seeds().size())) {
            return Contribution.waiting(
                    plan.patch(map, BootstrapRecord.removeAnnotation(BootstrapRecord.WIPING)),
                    Reason.BOOTSTRAPPING,
                    "the bootstrap continues, because seed members have started");
        }
        for (var pod : inventory.pods().values()) {
            plan = Disruption.deleteUnstartedPod(plan, pod);
        }
        if (inventory.pods().isEmpty()) {
            for (var claim : inventory.claims().values()) {
                boolean going = Objects.requireNonNull(claim.getMetadata()).getDeletionTimestamp() != null;
                plan = going ? plan : plan.delete(claim);
            }
        }
        if (inventory.names().isEmpty()) {
            plan = plan.delete(map);
        }
        return Contribution.waiting(
                plan, Reason.BOOTSTRAPPING, "a bootstrap that never formed a cluster is being undone and repeated");
    }

    /** Begins to undo the bootstrap. */
    private static Contribution wipe(V1ConfigMap map) {
        return Contribution.waiting(
                Plan.<ClusterStatus>withoutStatus()
                        .patch(map, BootstrapRecord.annotate(BootstrapRecord.WIPING, "the spec was corrected"))
                        .event("BootstrapRepeated", "the spec was changed before any member had run"),
                Reason.BOOTSTRAPPING,
                "the spec was changed before any member had run: the bootstrap is repeated");
    }

    private boolean specChanged(BootstrapRecord record) {
        boolean stuck = !view.describeTrouble().isEmpty()
                || Refusals.describeLasting(seen).isPresent();
        return !record.template().differences(MemberTemplate.of(seen)).isEmpty()
                || !view.initialData().matches(record.restore(), seen.spec())
                || (stuck && view.size() < record.seeds().size());
    }

    /** Tells whether all armed pods still exist, and those that can have run are fewer than a quorum. */
    private boolean neverFormed(BootstrapRecord record) {
        boolean allThere = record.armed().size() == record.seeds().size()
                && record.armed().entrySet().stream().allMatch(seed -> {
                    var pod = inventory.pods().get(seed.getKey());
                    return pod != null && pod.uid().equals(seed.getValue());
                });
        return allThere && mayHaveRun(record) < Quorum.of(record.seeds().size());
    }

    private long mayHaveRun(BootstrapRecord record) {
        return inventory.pods().values().stream()
                .filter(pod -> record.seeds().contains(pod.name()) && !pod.neverServed(view.now()))
                // the kubelet reports the containers of a deleted pod as terminated, whether or not they have run
                .filter(pod -> !(record.wiping() && pod.terminating()))
                .count();
    }

    /** Recreates a deleted record from the annotations of the members' pods and volume claims, which hold a copy. */
    private Contribution recreateRecord() {
        var uids = new TreeMap<String, String>();
        inventory.pods().values().forEach(pod -> uids.put(pod.name(), pod.uid()));
        var copy = inventory.pods().values().stream()
                .map(PodView::annotations)
                .findFirst()
                .or(() -> inventory.claims().values().stream()
                        .map(claim -> Objects.requireNonNullElse(
                                Objects.requireNonNull(claim.getMetadata()).getAnnotations(), Map.<String, String>of()))
                        .findFirst())
                .orElse(Map.of());
        String token = copy.get(Annotations.TOKEN);
        String id = copy.get(Annotations.CLUSTER_ID);
        String template = copy.get(Annotations.TEMPLATE);
        String name = BootstrapRecord.configMapName(seen.meta().name());
        if (token == null || id == null || template == null) {
            return Contribution.blocked(
                    Reason.BOOTSTRAP_BROKEN,
                    "the ConfigMap " + name
                            + " was deleted, and so were the members' annotations from which it could be"
                            + " recreated");
        }
        var names = List.copyOf(inventory.names());
        var record = new BootstrapRecord(
                        token,
                        Long.parseUnsignedLong(id, 16),
                        names,
                        MemberTemplate.parse(template),
                        Map.of(),
                        List.of(),
                        false,
                        uids.isEmpty() && SpecCheck.size(seen.spec()) == 0,
                        BootstrapRecord.RolloutState.NEW,
                        Optional.empty())
                .asFormed(uids, names);
        var map = record.configMap(seen);
        inventory
                .claims()
                .values()
                .forEach(claim -> BootstrapRecord.history(
                                Ownership.meta(claim.getMetadata()).annotations())
                        .forEach(Objects.requireNonNull(map.getMetadata())::putAnnotationsItem));
        findVersionOnClaims()
                .ifPresent(version -> Objects.requireNonNull(map.getMetadata())
                        .putAnnotationsItem(BootstrapRecord.CLUSTER_VERSION, version));
        var plan = Plan.<ClusterStatus>withoutStatus().create(map);
        return Contribution.waiting(
                // without pods, the record has gone with an earlier EtcdCluster, which is no news
                uids.isEmpty()
                        ? plan
                        : plan.warningEvent(
                                "LatchRestored",
                                "the ConfigMap " + name + " was deleted, and recreated from the members' annotations"),
                Reason.CHANGING,
                "the ConfigMap " + name + " was deleted, and is being recreated from the members' annotations");
    }

    /** The cluster version from before an edit that has not worked yet. On a claim with proven settings, it is outdated. */
    private Optional<String> findVersionOnClaims() {
        return inventory.claims().entrySet().stream()
                .filter(claim -> inventory.isUnproven(claim.getKey()))
                .map(claim -> Ownership.meta(claim.getValue().getMetadata())
                        .annotations()
                        .get(BootstrapRecord.CLUSTER_VERSION))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Tells whether a seed member has a pod that can still run. */
    private boolean exists(String seed) {
        var pod = inventory.pods().get(seed);
        return pod != null && !pod.terminating() && !pod.ended();
    }

    private Plan<ClusterStatus> seeds(Plan<ClusterStatus> before, BootstrapRecord record) {
        var plan = before;
        var render = new MemberPod(seen, record, view.initialData());
        for (String seed : record.seeds()) {
            if (record.template().persistent() != null && !inventory.claims().containsKey(seed)) {
                plan = plan.create(MemberVolume.claimOfSeed(seen, record, seed));
            }
            if (!inventory.pods().containsKey(seed)) {
                plan = plan.create(render.seed(seed));
            }
        }
        return plan;
    }

    private Plan<ClusterStatus> openGate(Plan<ClusterStatus> plan, String name) {
        return openGate(plan, Objects.requireNonNull(inventory.pods().get(name)));
    }

    /** Removes a pod's scheduling gate, so that it can start. */
    static Plan<ClusterStatus> openGate(Plan<ClusterStatus> plan, PodView pod) {
        var none = new LinkedHashMap<String, Object>();
        none.put("schedulingGates", null);
        return plan.patch(pod.named(), Map.of("spec", none));
    }
}
