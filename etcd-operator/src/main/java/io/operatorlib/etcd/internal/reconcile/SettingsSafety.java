package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.Condition;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.StorageSizes;
import io.operatorlib.etcd.internal.cluster.earlier.RefusedEdits;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResources;
import io.operatorlib.etcd.internal.cluster.rollout.StorageFit;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.steps.Refusals;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.maintenance.DatabaseReport;
import io.operatorlib.etcd.internal.restore.LongRevisions;
import io.operatorlib.etcd.internal.security.CertificateIssuer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The condition {@code SettingsSafe}: the risks of the settings with which the members run.
 *
 * <p>A cluster without TLS, volumes or compaction is a risk only if its spec does not say so: for example, a client such as
 * kube-apiserver compacts the history itself.
 */
final class SettingsSafety {
    private static final String TYPE = "SettingsSafe";
    private static final String NOT_STATED = "WeaknessNotStated";

    private final ClusterView view;
    private final List<MemberTemplate> templates;

    private SettingsSafety(ClusterView view) {
        this.view = view;
        var names = view.inventory().names();
        this.templates = names.isEmpty()
                ? List.of(view.record().template())
                : names.stream().map(view::template).toList();
    }

    /** Empty if there are no members yet. */
    static Optional<Condition> of(ClusterView view, DatabaseReport database) {
        return view.findRecord()
                .map(_ -> new SettingsSafety(view)
                        .summarize(Optional.ofNullable(database.status())
                                .map(ClusterStatus.Database::sizeBytes)
                                .orElse(0L)));
    }

    /** A cluster that has always run without a protection has no news, so only the condition says that. */
    static boolean needsEvent(Condition safety) {
        return safety.status() == Condition.Status.FALSE && !safety.reason().equals(NOT_STATED);
    }

    private Condition summarize(long databaseBytes) {
        var risks = Stream.of(
                        checkVersionAndOptions(),
                        LongRevisions.warning(view, TYPE),
                        checkStorage(databaseBytes),
                        checkAccess(),
                        checkQuota(),
                        checkRequestSize(),
                        checkUnstated())
                .flatMap(Optional::stream)
                .toList();
        String message = Stream.concat(risks.stream().map(Condition::message), listNotes().stream())
                .collect(Collectors.joining("; "));
        return risks.isEmpty()
                ? Condition.of(
                        TYPE,
                        true,
                        "Safe",
                        message.isEmpty() ? "no problem is known of the members' settings" : message)
                : Condition.of(TYPE, false, risks.get(0).reason(), message);
    }

    private Optional<Condition> checkVersionAndOptions() {
        return templates.stream()
                .map(template -> SpecCheck.unsafe(template.version(), template.options()))
                .filter(problems -> !problems.isEmpty())
                .findFirst()
                .map(problems -> Condition.of(
                        TYPE,
                        false,
                        "UnsafeSettings",
                        "the members keep running, but no new cluster would be started with their settings: "
                                + String.join("; ", problems) + ". To correct this, change them in the spec"));
    }

    /** The message has no size of the database, with which it would keep changing. */
    private Optional<Condition> checkStorage(long database) {

        return templates.stream()
                .flatMap(template -> StorageSizes.capacity(template.storage())
                        .filter(capacity -> !StorageFit.fits(capacity, database))
                        .map(
                                capacity -> Condition.of(
                                        TYPE,
                                        false,
                                        "StorageTooSmall",
                                        capacity + " cannot hold the database and etcd's log, which grows to "
                                                + StorageFit.LOG_MEBIBYTES + "Mi. "
                                                + (template.persistent() == null
                                                        ? "All members will be evicted together, and lose the data: raise spec.storage.emptyDir.sizeLimit"
                                                        : "All members will stop together: raise spec.storage.persistent.size")))
                        .stream())
                .findFirst();
    }

    private boolean allowsPlainText() {
        var tls = view.spec().tls();
        return tls == null || !tls.isRequired();
    }

    private Optional<Condition> checkAccess() {
        var tls = view.spec().tls();
        if (view.spec().requiresUsers() && allowsPlainText()) {
            return Optional.of(Condition.of(
                    TYPE,
                    false,
                    "UsersWithoutTls",
                    "passwords can cross the network in plain text"
                            + (tls == null ? ", and any client can bypass its permissions on the peer port" : "")
                            + ": set spec.tls.clients to Required"));
        }
        return !view.spec().requiresUsers() && tls != null && !tls.asksForCertificates()
                ? Optional.of(
                        Condition.of(
                                TYPE,
                                false,
                                "ClientsNotAuthenticated",
                                "any client can read and write: enable spec.authentication, or remove spec.tls.requireClientCertificate"))
                : Optional.empty();
    }

    private Optional<Condition> checkQuota() {
        return Refusals.describeLasting(view.seen())
                .filter(_ -> CertificateIssuer.lacksRoomForReserve(view.lastOutcome()))
                .map(refusal -> Condition.of(
                        TYPE,
                        false,
                        "SecretQuotaFull",
                        refusal + ". A lost or changed CA needs this Secret: raise the quota on Secrets"));
    }

    private Optional<Condition> checkRequestSize() {
        return templates.stream()
                .flatMap(template -> ProgramResources.findRaisedMemory(template.options()).stream())
                .findFirst()
                .map(memory -> Condition.of(
                        TYPE,
                        false,
                        "LargeRequests",
                        "spec.options.maxRequestBytes is above 16Mi: a large request delays all others, and can cause an"
                                + " election. Backups and restores need up to " + memory
                                + " of memory, which is their limit unless you set their pod.resources"));
    }

    /** The effective spec omits only what the members lack. Requests are read from the pods, because a LimitRange can supply them. */
    private Optional<Condition> checkUnstated() {
        var spec = view.spec();
        var weaknesses = new ArrayList<String>();
        if (!spec.statesTls() || (allowsPlainText() && omitsTls())) {
            weaknesses.add(
                    "the members accept plain text: set spec.tls.clients to Required, or to Disabled if that is meant");
        }
        if (!spec.statesStorage()) {
            weaknesses.add(
                    "the members have no volumes, so the data is lost with their pods: set spec.storage.persistent,"
                            + " or spec.storage.emptyDir to {} if that is meant");
        }
        if (!spec.statesCompaction()) {
            weaknesses.add(
                    "the history grows until it fills the quota: set spec.options.autoCompactionMode to periodic, and"
                            + " autoCompactionRetention to 1h, or to \"0\" if a client compacts");
        }
        var unrequested = view.inventory().pods().values().stream()
                .flatMap(pod -> pod.unrequested().stream())
                .distinct()
                .sorted()
                .toList();
        if (!unrequested.isEmpty()) {
            weaknesses.add(
                    "members request no " + String.join(" and no ", unrequested)
                            + ", so a busy node can starve or evict them: set spec.resources.requests, which restarts one member at a time");
        }
        return weaknesses.isEmpty()
                ? Optional.empty()
                : Optional.of(Condition.of(TYPE, false, NOT_STATED, String.join("; ", weaknesses)));
    }

    private boolean omitsTls() {
        return new RefusedEdits(view.seen(), view.record()).omitsTls();
    }

    private List<String> listNotes() {
        var notes = new ArrayList<String>();
        if (omitsTls() && !allowsPlainText()) {
            notes.add("clients need TLS, also without spec.tls: only spec.tls.clients: Disabled turns it off");
        }
        var tls = view.spec().tls();
        if (tls != null && tls.secrets() != null && !tls.validatesUpdates()) {
            notes.add(
                    "an invalid certificate in your Secrets can reach the members for some seconds: set spec.tls.updates to Validated");
        }
        return notes;
    }
}
