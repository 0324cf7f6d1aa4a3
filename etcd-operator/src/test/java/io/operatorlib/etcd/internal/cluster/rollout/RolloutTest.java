package io.operatorlib.etcd.internal.cluster.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.operatorlib.etcd.EtcdOptions;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout.Unit;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** Checks the decision about a rollout in every situation with up to four members. */
final class RolloutTest {
    private static final MemberTemplate OLD = template("3.5.37", null);
    private static final MemberTemplate NEW = template("3.6.18", null);
    private static final MemberTemplate OTHER_OPTIONS =
            template("3.6.18", new EtcdOptions(null, null, 256, null, null, null, null, null));

    private static final RolloutTarget TARGET =
            new RolloutTarget(NEW, RolloutTarget.State.ACTIVE, "", List.of(), OptionalInt.empty(), Optional.empty());

    /** A rollout compares each instance of a template only once. */
    private static final Map<MemberTemplate, MemberTemplate> ON_VOLUMES = new ConcurrentHashMap<>();

    /** The states of a member that matter to a rollout. */
    private static final List<Unit> KINDS = kinds();

    private static MemberTemplate template(String version, @Nullable EtcdOptions options) {
        return new MemberTemplate(version, null, null, null, null, null, options, null, null, null, null);
    }

    private static List<Unit> kinds() {
        var kinds = new ArrayList<Unit>();
        for (MemberTemplate template : List.of(OLD, NEW, OTHER_OPTIONS)) {
            for (String runs : List.of("3.5.37", "3.6.18")) {
                kinds.add(unit(MemberState.VOTER_SERVING, template, EtcdRelease.parse(runs), true, false));
            }
            kinds.add(unit(MemberState.VOTER_SERVING, template, template.release(), false, false));
            kinds.add(unit(MemberState.VOTER_SILENT, template, Optional.empty(), false, false));
            kinds.add(unit(MemberState.VOTER_SILENT, template, Optional.empty(), false, true));
            kinds.add(beforeItsRestart(template));
        }
        return kinds;
    }

    /** A member whose image was changed in place, and that still serves with its former release. */
    private static Unit beforeItsRestart(MemberTemplate template) {
        var member = new Member("m", 1, MemberState.VOTER_SERVING, false);
        return new Unit(member, template, EtcdRelease.parse("3.5.30"), false, true, true, false, false);
    }

    private static Unit unit(
            MemberState state, MemberTemplate template, Optional<EtcdRelease> runs, boolean ready, boolean stuck) {
        return new Unit(new Member("m", 1, state, false), template, runs, true, false, ready, stuck, false);
    }

    /** The rollout of these members to this target, with volumes or without. */
    private static Rollout rollout(
            List<Unit> units, RolloutTarget target, boolean persistent, Optional<Integer> minor) {
        if (!persistent) {
            return new Rollout(units, target, minor);
        }
        return new Rollout(
                units.stream()
                        .map(unit -> new Unit(
                                unit.member(),
                                onVolume(unit.template()),
                                unit.runs(),
                                unit.restarted(),
                                unit.awaitsRestart(),
                                unit.ready(),
                                unit.stuck(),
                                unit.temporary()))
                        .toList(),
                new RolloutTarget(
                        onVolume(target.template()),
                        target.state(),
                        "",
                        target.path(),
                        target.downgrade(),
                        target.peerUrls()),
                minor);
    }

    private static MemberTemplate onVolume(MemberTemplate template) {
        return ON_VOLUMES.computeIfAbsent(
                template, any -> any.storedIn(new Storage(null, new Storage.Persistent("1Gi", null, null))));
    }

    /** Each combination, with each member as the leader. */
    private static void forEverySituation(Consumer<List<Unit>> test) {
        combine(new ArrayList<>(), 0, test);
    }

    private static void combine(List<Unit> units, int from, Consumer<List<Unit>> test) {
        for (int leader = 0; leader < units.size(); leader++) {
            test.accept(named(units, leader));
        }
        if (units.size() < 4) {
            for (int next = from; next < KINDS.size(); next++) {
                units.add(KINDS.get(next));
                combine(units, next, test);
                units.remove(units.size() - 1);
            }
        }
    }

    private static List<Unit> named(List<Unit> units, int leader) {
        var named = new ArrayList<Unit>();
        for (int i = 0; i < units.size(); i++) {
            var unit = units.get(i);
            named.add(new Unit(
                    new Member("m" + i, i + 1, unit.member().state(), i == leader),
                    unit.template(),
                    unit.runs(),
                    unit.restarted(),
                    unit.awaitsRestart(),
                    unit.ready(),
                    unit.stuck(),
                    false));
        }
        return List.copyOf(named);
    }

    @LargeOnly
    @Test
    void noStepTakesDownASecondMember() {
        Map<String, Integer> seen = new TreeMap<>();
        forEverySituation(units -> {
            for (boolean persistent : new boolean[] {true, false}) {
                for (int minor = 5; minor <= 6; minor++) {
                    var rollout = rollout(units, TARGET, persistent, Optional.of(minor));
                    if (units.stream().allMatch(Unit::serves)) {
                        var step = rollout.next();
                        seen.merge(step.getClass().getSimpleName(), 1, Integer::sum);
                        check(units, persistent, minor, step);
                    } else {
                        rollout.findReplacement(_ -> true).ifPresent(step -> {
                            seen.merge("repair by " + step.getClass().getSimpleName(), 1, Integer::sum);
                            checkRepair(units, step);
                        });
                    }
                }
            }
        });
        assertThat(seen.keySet())
                .as("every step is reached")
                .containsExactlyInAnyOrder(
                        "ChangeImage", "Done", "MoveLeader", "Recreate", "Replace", "Wait", "repair by Replace");
    }

    private static void check(List<Unit> units, boolean persistent, int minor, Rollout.Step step) {
        boolean settled = units.stream().allMatch(unit -> behind(unit) || (unit.ready() && runsItsRelease(unit)));
        if (units.stream().anyMatch(Unit::awaitsRestart) && !(step instanceof Rollout.Done)) {
            must(units, step, "nothing changes while the kubelet restarts a member", step instanceof Rollout.Wait);
        } else if (step instanceof Rollout.Done) {
            must(units, step, "all members match", units.stream().noneMatch(RolloutTest::behind) && minor == 6);
        } else if (step instanceof Rollout.MoveLeader move) {
            var heir = units.get((int) move.to().id() - 1);
            var leader = units.get((int) move.from().id() - 1);
            boolean unsettled = !runsItsRelease(leader) || !leader.ready();
            must(
                    units,
                    step,
                    "only the leader is left",
                    unsettled
                            || units.stream()
                                    .filter(RolloutTest::behind)
                                    .allMatch(unit -> unit.member().leader()));
            must(
                    units,
                    step,
                    "the successor has changed",
                    (unsettled || !behind(heir)) && !heir.member().leader() && settled);
        } else if (!(step instanceof Rollout.Wait)) {
            var unit = changed(units, step);
            must(units, step, "the member differs", behind(unit));
            must(
                    units,
                    step,
                    "a pod that is not ready comes first",
                    !unit.ready() || units.stream().allMatch(Unit::ready));
            must(units, step, "the others have come back with their release", settled);
            must(
                    units,
                    step,
                    "a member that may be restarting comes first",
                    !runsItsRelease(unit) || units.stream().allMatch(RolloutTest::runsItsRelease));
            must(
                    units,
                    step,
                    "the leader restarts only if it is alone",
                    !unit.member().leader() || units.size() == 1);
            must(units, step, "volumes are kept", persistent == (step instanceof Rollout.Recreate));
            must(
                    units,
                    step,
                    "an image in place changes the release",
                    !(step instanceof Rollout.ChangeImage)
                            || MemberChange.between(unit.template(), NEW) == MemberChange.IMAGE);
        }
    }

    private static void checkRepair(List<Unit> units, Rollout.Step step) {
        var unit = changed(units, step);
        must(units, step, "only a member that does not serve is repaired", !unit.serves());
        must(units, step, "its settings differ from the spec", behind(unit));
        if (step instanceof Rollout.Replace) {
            long serving = units.stream().filter(Unit::serves).count();
            must(
                    units,
                    step,
                    "the others have a quorum without it",
                    2 * serving > units.size() - 1 && units.size() > 2);
        }
    }

    private static Unit changed(List<Unit> units, Rollout.Step step) {
        Member member;
        if (step instanceof Rollout.Recreate recreate) {
            member = recreate.member();
        } else if (step instanceof Rollout.ChangeImage image) {
            member = image.member();
        } else {
            member = ((Rollout.Replace) step).member();
        }
        return units.get((int) member.id() - 1);
    }

    private static boolean behind(Unit unit) {
        return !unit.template().equals(NEW);
    }

    private static boolean runsItsRelease(Unit unit) {
        return unit.runs().equals(unit.template().release());
    }

    private static void must(List<Unit> units, Rollout.Step step, String rule, boolean holds) {
        if (!holds) {
            fail(rule + ": " + step + " for " + units);
        }
    }

    @Test
    void aMemberWithoutAVolumeLeavesAfterANewOneHasJoined() {
        var units = named(
                List.of(
                        unit(MemberState.VOTER_SERVING, OTHER_OPTIONS, NEW.release(), true, false),
                        unit(MemberState.VOTER_SERVING, NEW, NEW.release(), true, false),
                        unit(MemberState.VOTER_SERVING, OTHER_OPTIONS, NEW.release(), true, false)),
                2);
        var three = new Rollout(units, TARGET, Optional.of(6));
        assertThat(three.size(3)).as("one more joins").isEqualTo(4);
        assertThat(three.size(2)).as("the surplus one leaves").isEqualTo(2);
        assertThat(three.members()).last().isEqualTo(units.get(2).member());
        assertThat(three.beforeRemoval(2)).as("another one leaves first").isEmpty();
        var last = new Rollout(units.subList(1, 3), TARGET, Optional.of(6));
        assertThat(last.beforeRemoval(1))
                .contains(new Rollout.MoveLeader(
                        units.get(2).member(), units.get(1).member()));
        assertThat(rollout(units, TARGET, true, Optional.of(6)).size(3))
                .as("with volumes no member joins")
                .isEqualTo(3);
    }

    @Test
    void aMemberThatAUserHasUpgradedFrom34IsReplacedAlsoOnAVolume() {
        var madeFor34 = template("3.4.23", null);
        var target = new RolloutTarget(
                OLD, RolloutTarget.State.ACTIVE, "", List.of(), OptionalInt.empty(), Optional.empty());
        for (String runs : List.of("3.4.23", "3.5.30")) {
            var member = unit(MemberState.VOTER_SERVING, madeFor34, EtcdRelease.parse(runs), true, false);
            var rollout = rollout(named(List.of(member), 0), target, true, Optional.of(5));
            assertThat(rollout.size(1)).as(runs).isEqualTo(runs.equals("3.4.23") ? 1 : 2);
        }
    }

    @Test
    void aLearnerWithAnotherReleaseThanDeclaredGetsNoVote() {
        var learner = new Member("new", 9, MemberState.LEARNER_SERVING, false);
        var unit = new Unit(learner, NEW, EtcdRelease.parse("3.7.5"), true, false, true, false, false);
        var others = named(List.of(unit(MemberState.VOTER_SERVING, OLD, OLD.release(), true, false)), 0);
        var units = new ArrayList<>(others);
        units.add(unit);
        assertThat(new Rollout(units, TARGET, Optional.of(5)).unfit(learner))
                .hasValueSatisfying(
                        wait -> assertThat(wait.report().message()).contains("3.7.5", "should contain 3.6.18"));
    }
}
