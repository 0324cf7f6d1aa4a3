package io.operatorlib.etcd.internal.cluster.rollout;

import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides how the members of a cluster change to another template, one at a time. A pure function, like the {@link
 * io.operatorlib.etcd.Planner}, which decides first: a member changes only if that has nothing to do.
 *
 * <p><b>Flow.</b> Members that are not the leader change first, then leadership moves to one of them, and the former leader
 * changes last. A member on a volume gets a new pod on it. A member without one keeps its pod if another image is enough;
 * otherwise a new member joins before the old one leaves, for which {@link #size} is larger by one meanwhile. That is also how
 * members get another storage, and how those change that a user has upgraded from 3.4 by hand.
 *
 * <p><b>Guarantees.</b> While all members serve, at most one is taken down, and the next one only after that one serves with
 * the declared release. An outdated member whose pod is not ready changes first, because it has no clients: so a mistake
 * in the spec is repaired by its correction.
 */
public final class Rollout {
    /** The data of members that began with an earlier minor version has to be prepared before they run this one. */
    private static final int FIRST_PREPARED = 5;

    private final List<Unit> units;
    private final RolloutTarget target;
    private final boolean agreed;

    /** The name of a member that is replaced because of its node; empty if there is none. */
    private final String misplaced;

    /** The names of the members whose volume claims are terminating. */
    private final List<String> vacated;

    /** By the template of a member. Nearly every question needs them, and templates are compared as JSON trees. */
    private final IdentityHashMap<MemberTemplate, MemberChange> changes = new IdentityHashMap<>();

    /**
     * A member together with the template of its pod.
     *
     * @param runs the release that it reports; empty while it does not answer
     * @param restarted whether the container is known to run the image of the template
     * @param awaitsRestart whether the container has not been restarted since its image was changed
     * @param ready whether the pod is ready. An observation of etcd may be older than the pod; this is not
     * @param stuck whether the pod cannot run
     * @param temporary whether the pod has to change whatever its template is, for example because it has restored a snapshot
     */
    public record Unit(
            Member member,
            MemberTemplate template,
            Optional<EtcdRelease> runs,
            boolean restarted,
            boolean awaitsRestart,
            boolean ready,
            boolean stuck,
            boolean temporary) {

        public boolean serves() {
            return member.state() == MemberState.VOTER_SERVING;
        }

        boolean hasVolume() {
            return template.persistent() != null;
        }
    }

    /** The next step of a rollout. */
    public sealed interface Step {}

    /** Transfers leadership, so that the former leader can change. */
    public record MoveLeader(Member from, Member to) implements Step {}

    /** Restarts a member with another image, in its pod. */
    public record ChangeImage(Member member) implements Step {}

    /** Recreates the pod of a member on its volume. */
    public record Recreate(Member member) implements Step {}

    /** Removes a member that cannot run with its settings and has no volume that it could keep; a new one replaces it. */
    public record Replace(Member member) implements Step {}

    /** Makes etcd prepare its data for an earlier minor version. */
    public record PrepareDowngrade(int minor) implements Step {}

    /** Cancels a downgrade that was enabled and not finished. */
    public record CancelDowngrade() implements Step {}

    /** Changes the peer URL of one member after the other. */
    public record ChangePeerUrls(RolloutTarget.PeerUrls to) implements Step {}

    /** Nothing can be done now. */
    public record Wait(Report report) implements Step {
        /** @param blocked whether a user has to act */
        public Wait(Reason reason, String message, boolean blocked) {
            this(blocked ? Report.blocked(reason, message) : Report.waiting(reason, message));
        }

        public boolean blocked() {
            return report.level() == Report.Level.BLOCKED;
        }
    }

    /** All members match the template, and agree on its version. */
    public record Done() implements Step {}

    /**
     * A rollout.
     *
     * @param units all members, in the order of their creation
     * @param minor the minor version on which the members agree; empty if it is not known
     */
    public Rollout(List<Unit> units, RolloutTarget target, Optional<Integer> minor) {
        this.units = List.copyOf(units);
        this.target = target;
        this.agreed = target.template()
                .release()
                .map(release -> minor.isEmpty() || minor.get() == release.minor())
                .orElse(true);
        this.misplaced = "";
        this.vacated = List.of();
    }

    private Rollout(Rollout other, String misplaced, List<String> vacated) {
        this.units = other.units;
        this.target = other.target;
        this.agreed = other.agreed;
        this.misplaced = misplaced;
        this.vacated = vacated;
    }

    /** The same rollout, in which a new member also replaces this one: its volume may not be usable elsewhere. */
    public Rollout moving(String member) {
        return new Rollout(this, member, vacated);
    }

    /** The same rollout, in which these members are the first to leave whenever the cluster has one too many. */
    public Rollout vacating(List<String> members) {
        return new Rollout(this, misplaced, members);
    }

    private boolean moves(Unit unit) {
        return unit.serves() && unit.member().name().equals(misplaced);
    }

    private MemberChange change(Unit unit) {
        if (!target.isActive()) {
            return MemberChange.NONE;
        }
        var change = compare(unit);
        boolean needsPod = (unit.temporary() && unit.serves()) || moves(unit);
        return needsPod && change != MemberChange.MEMBER ? MemberChange.POD : change;
    }

    private MemberChange compare(Unit unit) {
        return changes.computeIfAbsent(unit.template(), has -> MemberChange.between(has, target.template()));
    }

    private boolean behind(Unit unit) {
        return unit.member().state().voter() && change(unit) != MemberChange.NONE;
    }

    /**
     * Tells whether a member has to be replaced by a new one. Without volumes, that is also so for another image with the same
     * release: after a change in place, nothing would show when the member has restarted.
     */
    private boolean leaves(Unit unit) {
        boolean sameRelease = unit.template().release().equals(target.template().release());
        boolean alwaysInPlace =
                unit.hasVolume() || (change(unit) != MemberChange.POD && (!sameRelease || unit.stuck()));
        return behind(unit)
                && (!alwaysInPlace || change(unit) == MemberChange.MEMBER || isUnprepared(unit) || moves(unit));
    }

    /**
     * Tells whether a user has upgraded a member from 3.4, so without the preparation for it. Its data may mark present
     * members as removed, which 3.6 believes. A new member gets another ID, which is not marked.
     */
    private static boolean isUnprepared(Unit unit) {
        return unit.template().isBefore(FIRST_PREPARED)
                && unit.runs()
                        .filter(release -> release.minor() >= FIRST_PREPARED)
                        .isPresent();
    }

    /** Tells whether all members run a newer minor version than that of the template. */
    public boolean allRunNewerMinor() {
        int minor = target.template().release().map(EtcdRelease::minor).orElse(Integer.MAX_VALUE);
        return units.stream()
                .allMatch(unit -> behind(unit)
                        && unit.runs()
                                .filter(release -> release.minor() > minor)
                                .isPresent());
    }

    /** The number of voting members. */
    public int voters() {
        return (int)
                units.stream().filter(unit -> unit.member().state().voter()).count();
    }

    /** What changes, in a word or a few: the release that members get, or else the fields of the spec. */
    public String subject() {
        var template = target.template();
        var release = target.path().stream().findFirst().or(template::release);
        var voters =
                units.stream().filter(unit -> unit.member().state().voter()).toList();
        if (!agreed
                || target.path().size() > 1
                || voters.stream().anyMatch(unit -> !unit.template().release().equals(release))) {
            return release.map(EtcdRelease::toString).orElse(template.version());
        }
        var fields = new TreeSet<String>();
        voters.forEach(unit -> fields.addAll(unit.template().differingFields(template)));
        target.peerUrls().ifPresent(_ -> fields.add("tls"));
        return fields.isEmpty() ? "pods" : String.join(",", fields);
    }

    /** The number of voting members that match the template. */
    public int updated() {
        return (int) units.stream()
                .filter(unit -> unit.member().state().voter() && !behind(unit))
                .count();
    }

    /** Tells whether members have to change, or have changed and do not run or agree on the new version yet. */
    public boolean isUnderWay() {
        return isUnderWay(this::behind);
    }

    /** Tells whether an edit is being rolled out, and not just new pods with the same settings, as after a restore. */
    public boolean changesSettings() {
        return isUnderWay(unit -> behind(unit) && compare(unit) != MemberChange.NONE);
    }

    private boolean isUnderWay(Predicate<Unit> outdated) {
        return target.isActive()
                && (units.stream().anyMatch(outdated)
                        || !agreed
                        || target.path().size() > 1
                        || target.peerUrls().isPresent());
    }

    /**
     * The number of voting members for which the planner should plan.
     *
     * @param size the desired number
     */
    public int size(int size) {
        return size > 0 && voters() <= size && units.stream().anyMatch(this::leaves) ? size + 1 : size;
    }

    /** All members in the order in which they stay: the planner removes the last one. */
    public List<Member> members() {
        return sortForRemoval().map(Unit::member).toList();
    }

    private Stream<Unit> sortForRemoval() {
        return units.stream()
                .sorted(Comparator.comparing(this::rankForRemoval)
                        .thenComparing(unit -> unit.serves() && !unit.ready()));
    }

    /** 0 for a member that stays. The higher the number, the sooner it leaves. */
    private int rankForRemoval(Unit unit) {
        if (vacated.contains(unit.member().name())) {
            return 2;
        }
        return leaves(unit) ? 1 : 0;
    }

    /** The members that are to be replaced by new ones. */
    public List<Member> leaving() {
        return units.stream()
                .filter(unit -> rankForRemoval(unit) > 0)
                .map(Unit::member)
                .toList();
    }

    /** Tells whether a member still runs its former image, which the kubelet is about to stop. */
    public boolean awaitsRestart() {
        return isUnderWay()
                && units.stream().anyMatch(unit -> unit.awaitsRestart() && !unit.restarted() && !runsItsRelease(unit));
    }

    /**
     * Moves leadership away from the member that should leave next, before the planner removes another one.
     *
     * @param size the desired number of voting members
     */
    public Optional<MoveLeader> beforeRemoval(int size) {
        var voters =
                sortForRemoval().filter(unit -> unit.member().state().voter()).toList();
        if (size == 0 || voters.size() <= size || !voters.stream().allMatch(Unit::serves)) {
            return Optional.empty();
        }
        var last = voters.getLast();
        var other = voters.get(voters.size() - 2);
        return last.member().leader()
                        && (rankForRemoval(last) != rankForRemoval(other) || last.ready() != other.ready())
                ? Optional.of(new MoveLeader(last.member(), successor().orElse(other.member())))
                : Optional.empty();
    }

    /** A member that serves, has changed and is not the leader. */
    private Optional<Member> successor() {
        return units.stream()
                .filter(unit -> unit.serves() && !behind(unit) && !unit.member().leader())
                .map(Unit::member)
                .findFirst();
    }

    /** The next step while all members serve. */
    public Step next() {
        if (!isUnderWay()) {
            return new Done();
        }
        var unready = units.stream().filter(unit -> !unit.ready()).toList();
        boolean othersSettled = units.stream().filter(Unit::ready).allMatch(Rollout::runsItsRelease);
        var starting =
                unready.stream().filter(unit -> !behind(unit) || !othersSettled).findFirst();
        if (starting.isPresent()) {
            return new Wait(
                    Reason.ROLLING_OUT, "the pod of " + starting.get().member().name() + " is not ready yet", false);
        }
        var wrong = units.stream().filter(this::hasWrongRelease).findFirst();
        if (wrong.isPresent()) {
            return wrongRelease(wrong.get(), wrong.get().restarted());
        }
        var behind = units.stream().filter(this::behind).toList();
        if (behind.isEmpty() && target.peerUrls().isPresent()) {
            return new ChangePeerUrls(target.peerUrls().get());
        }
        if (behind.isEmpty()) {
            return new Wait(
                    Reason.VERSION_PENDING,
                    "all members run " + target.template().version() + " and have not agreed on the new version yet",
                    false);
        }
        if (units.stream().noneMatch(unit -> unit.member().leader())) {
            return new Wait(Reason.LEADER_UNSETTLED, "the leader is not known, and changes last", false);
        }
        // a member that does not run its release yet may be restarting for an earlier edit: no other one is taken down
        var unsettled = behind.stream().filter(unit -> !runsItsRelease(unit)).toList();
        // with its former image back, such a member would look finished while the kubelet is stopping it
        var stopping = unsettled.stream()
                .filter(unit -> unit.awaitsRestart() && !unit.restarted())
                .findFirst();
        if (stopping.isPresent()) {
            return new Wait(
                    Reason.ROLLING_OUT,
                    stopping.get().member().name() + " is being restarted for an earlier edit",
                    false);
        }
        var candidates = !unsettled.isEmpty() ? unsettled : !unready.isEmpty() ? unready : behind;
        var follower =
                candidates.stream().filter(unit -> !unit.member().leader()).findFirst();
        if (follower.isPresent()) {
            return step(follower.get());
        }
        var leader = candidates.get(0);
        return successor()
                .or(() -> units.stream()
                        .filter(unit -> !unit.member().leader())
                        .map(Unit::member)
                        .findFirst())
                .<Step>map(heir -> new MoveLeader(leader.member(), heir))
                .orElseGet(() -> step(leader));
    }

    /** The restart of an outdated member that has long had no clients, while all answer. Changes of the membership may wait for it. */
    public Optional<Step> findOverdueRestart(Predicate<String> longUnready) {
        var voters =
                units.stream().filter(unit -> unit.member().state().voter()).toList();
        if (!voters.stream().allMatch(unit -> unit.serves() && (unit.ready() || behind(unit)))) {
            return Optional.empty();
        }
        return voters.stream()
                .filter(unit -> !unit.ready()
                        && unit.hasVolume()
                        && !leaves(unit)
                        && longUnready.test(unit.member().name()))
                .filter(unit ->
                        unit.template().release().equals(target.template().release()))
                .findFirst()
                .map(unit -> voters.stream()
                        .map(Unit::member)
                        .filter(other -> unit.member().leader() && !other.leader())
                        .findFirst()
                        .<Step>map(heir -> new MoveLeader(unit.member(), heir))
                        .orElseGet(() -> step(unit)));
    }

    private Step step(Unit unit) {
        var change = change(unit);
        if (unit.hasVolume() && change != MemberChange.MEMBER) {
            return new Recreate(unit.member());
        }
        return change == MemberChange.IMAGE ? new ChangeImage(unit.member()) : new Replace(unit.member());
    }

    private static boolean runsItsRelease(Unit unit) {
        return unit.runs().equals(unit.template().release());
    }

    /**
     * A member that matches the template and runs another release. {@link #next} finds one only while others have to change, so
     * not the last member, and not one of a new cluster.
     */
    public Optional<Wait> findWrongRelease() {
        return units.stream()
                .filter(unit -> unit.ready() && hasWrongRelease(unit))
                .findFirst()
                .map(unit -> wrongRelease(unit, unit.restarted() || !unit.awaitsRestart()));
    }

    private boolean hasWrongRelease(Unit unit) {
        return unit.serves() && !behind(unit) && !runsItsRelease(unit);
    }

    private static Wait wrongRelease(Unit unit, boolean stays) {
        String runs = unit.runs().map(EtcdRelease::toString).orElse("an unknown release");
        String text = unit.member().name() + " runs etcd " + runs + ", and its image "
                + unit.template().imageName() + " should contain "
                + unit.template().version();
        return stays
                ? new Wait(
                        Reason.WRONG_VERSION,
                        text + ". No other member is changed: correct spec.version or the image, or set them back",
                        true)
                : new Wait(Reason.ROLLING_OUT, text + ": it is being restarted", false);
    }

    /** Tells whether a learner runs a release that no template declares, so that it must not get a vote. */
    public Optional<Wait> unfit(Member learner) {
        return units.stream()
                .filter(unit -> unit.member().equals(learner) && !runsItsRelease(unit))
                .filter(unit -> units.stream()
                        .noneMatch(other -> other.serves()
                                && MemberChange.between(unit.template(), other.template()) == MemberChange.NONE))
                .map(unit -> wrongRelease(unit, unit.restarted()))
                .findFirst();
    }

    /** A silent member that cannot be corrected in place, and that the others can do without; empty if there is none. */
    public Optional<Replace> findReplacement(Predicate<String> needsCorrection) {
        int healthy = (int) units.stream().filter(Unit::serves).count();
        return units.stream()
                .filter(unit -> unit.member().state() == MemberState.VOTER_SILENT
                        || unit.member().state() == MemberState.VOTER_UNSTARTED)
                .filter(unit ->
                        behind(unit) && step(unit) instanceof Replace && Quorum.mayRemoveUnhealthy(voters(), healthy))
                .filter(unit -> needsCorrection.test(unit.member().name()))
                .map(unit -> new Replace(unit.member()))
                .findFirst();
    }
}
