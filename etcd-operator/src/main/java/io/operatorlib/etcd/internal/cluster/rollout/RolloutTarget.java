package io.operatorlib.etcd.internal.cluster.rollout;

import io.operatorlib.Observed;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.earlier.RefusedEdits;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the members should become now, on their way to the spec.
 *
 * @param template for the pods of new and changed members
 * @param state whether members may be changed
 * @param message why not, or an empty text
 * @param path the releases that are still to be reached, the one of {@link #template} first
 * @param downgrade the minor version for which etcd has to prepare its data first
 * @param peerUrls whether the members' peer URLs change now: to TLS, or to plain text
 */
public record RolloutTarget(
        MemberTemplate template,
        State state,
        String message,
        List<EtcdRelease> path,
        OptionalInt downgrade,
        Optional<PeerUrls> peerUrls) {

    /** What connections between members use. */
    public enum PeerUrls {
        PLAIN,
        ENCRYPTED
    }

    /** Whether members may be changed. */
    public enum State {
        /** Members that differ from the template are changed. */
        ACTIVE,
        /** Something has to be known or done first. */
        WAITING,
        /** The spec cannot be carried out; nothing is changed until it is edited. */
        REFUSED
    }

    public RolloutTarget {
        path = List.copyOf(path);
    }

    /**
     * Determines the target.
     *
     * @param current the template of the members as they are; new members get it while the spec cannot be carried out
     * @param templates of all members
     * @param observed the releases that members run now, as far as they are known
     * @param peerUrls of the members, as far as they are known
     * @param untried whether a member may never have run the release of its template
     */
    public static RolloutTarget of(
            Observed<ClusterSpec, ?> seen,
            BootstrapRecord record,
            MemberTemplate current,
            Collection<MemberTemplate> templates,
            Collection<EtcdRelease> observed,
            Collection<String> peerUrls,
            boolean untried) {
        var target = of(seen, record, current, templates, observed, untried);
        return target.isActive()
                ? new TlsTransition(target.template().tls(), templates, peerUrls).applied(target)
                : target;
    }

    private static RolloutTarget of(
            Observed<ClusterSpec, ?> seen,
            BootstrapRecord record,
            MemberTemplate current,
            Collection<MemberTemplate> templates,
            Collection<EtcdRelease> observed,
            boolean untried) {
        var declared = MemberTemplate.of(seen).trustingAs(current);
        var spec = seen.spec();
        if (templates.stream()
                        .allMatch(template -> template.differingFields(declared).isEmpty())
                && current.differingFields(declared).isEmpty()) {
            // a misspelt flag changes no pod, because it is not rendered
            var problems = SpecCheck.ofPods(spec);
            return problems.isEmpty()
                    ? active(declared, declared.release().stream().toList())
                    : refused(current, String.join("; ", problems));
        }
        var refusal = refusal(seen, record, templates, current, declared);
        if (refusal.isPresent()) {
            return refused(current, refusal.get());
        }
        var tls = ClusterTls.of(seen);
        if (declared.tls() != null && !tls.problems().isEmpty()) {
            return refused(current, String.join("; ", tls.problems()));
        }
        boolean replaces = declared.persistent() == null
                || templates.stream().anyMatch(has -> MemberChange.between(has, declared) == MemberChange.MEMBER);
        if (replaces
                && !ClusterTls.canIssue(seen)
                && templates.stream().anyMatch(MemberTemplate::hasIssuedCertificate)) {
            return refused(
                    current,
                    "the Secret " + SecretNames.authority(seen.meta())
                            + " was deleted, and members without volumes or with another storage can only"
                            + " be replaced with certificates from it: restore its files tls.crt and tls.key, or restore a"
                            + " backup of the data into a new cluster");
        }
        if (declared.tls() != null && tls.trust().isEmpty()) {
            return waiting(current, declared, "certificates are being issued", OptionalInt.empty());
        }
        var minor = record.rollouts().minor();
        if (record.rollouts().known()
                && minor.isEmpty()
                && observed.isEmpty()
                && templates.stream().allMatch(has -> has.release().equals(declared.release()))) {
            // members that do not answer cannot tell their version, and need not for a correction that keeps it
            return active(declared, declared.release().stream().toList());
        }
        if (!record.rollouts().known() || minor.isEmpty()) {
            return waiting(current, declared, "the cluster version is being read", OptionalInt.empty());
        }
        var release = declared.release().orElseThrow();
        var running = new ArrayList<>(observed);
        templates.forEach(template -> template.release().ifPresent(running::add));
        if (untried && observed.isEmpty() && release.minor() > minor.get()) {
            // its data may be of any patch, so it must not skip the release that an upgrade needs first
            running.add(new EtcdRelease(minor.get(), 0));
        }
        return switch (UpgradePath.next(minor.get(), running, release, spec.releasesOfPath())) {
            case UpgradePath.Refused(var why) -> refused(current, why);
            case UpgradePath.PrepareDowngrade(var lower) ->
                waiting(current, declared, "etcd prepares its data for version 3." + lower, OptionalInt.of(lower));
            case UpgradePath.Through(var releases) -> through(releases, current, declared);
        };
    }

    private static RolloutTarget through(List<EtcdRelease> path, MemberTemplate current, MemberTemplate declared) {
        boolean last = path.get(0).equals(declared.release().orElseThrow());
        if (!last && declared.image() != null) {
            return refused(
                    current,
                    "the upgrade passes through " + path.get(0) + ", and spec.image names the image of "
                            + declared.version() + " only: set spec.repository instead, or upgrade to " + path.get(0)
                            + " first");
        }
        return active(last ? declared : declared.with(path.get(0)), path);
    }

    private static RolloutTarget active(MemberTemplate template, List<EtcdRelease> path) {
        return new RolloutTarget(template, State.ACTIVE, "", path, OptionalInt.empty(), Optional.empty());
    }

    private static RolloutTarget waiting(
            MemberTemplate current, MemberTemplate declared, String message, OptionalInt downgrade) {
        return new RolloutTarget(
                current, State.WAITING, message, declared.release().stream().toList(), downgrade, Optional.empty());
    }

    static RolloutTarget refused(MemberTemplate current, String why) {
        return new RolloutTarget(current, State.REFUSED, why, List.of(), OptionalInt.empty(), Optional.empty());
    }

    private static Optional<String> refusal(
            Observed<ClusterSpec, ?> seen,
            BootstrapRecord record,
            Collection<MemberTemplate> templates,
            MemberTemplate current,
            MemberTemplate declared) {
        if (!new RefusedEdits(seen, record).findUnconfirmed().isEmpty()) {
            return Optional.of("an earlier release of the operator has refused these edits: "
                    + String.join("; ", current.differences(declared))
                    + ". " + new RefusedEdits(seen, record).advise());
        }
        if (Objects.equals(seen.spec().size(), 0)
                && templates.stream().anyMatch(template -> template.persistent() == null)) {
            return Optional.of("spec.size is 0, but some members have no volume yet, and would lose their data: set"
                    + " spec.size back until all members have volumes");
        }
        return SpecCheck.settingsProblem(seen.spec());
    }

    /** Tells whether a new member can get a certificate that the others trust. */
    public boolean allowsNewMembers(Observed<ClusterSpec, ?> seen) {
        return !template.hasIssuedCertificate() || ClusterTls.canIssue(seen);
    }

    /** Tells whether members may be changed. */
    public boolean isActive() {
        return state == State.ACTIVE;
    }
}
