package io.operatorlib.etcd;

import static io.operatorlib.etcd.MemberState.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/** Checks the planner in every situation with up to five members, and in a million random ones with six to eight. */
@Sampled
final class PlannerTest {
    private static final int LARGEST_SIZE = 7;
    private static final int RANDOM_STATES = Samples.size("planner.random", 100_000, 1_000_000);
    private static final MemberState[] STATES = MemberState.values();

    @Test
    void thereAreAtMostTwentyFourStates() {
        assertThat(STATES).hasSizeLessThanOrEqualTo(24);
    }

    @Test
    void everyDecisionForUpToFiveMembersObeysTheRules() {
        Map<String, Long> seen = new TreeMap<>();
        long[] situations = {0};
        forEverySituation(5, (members, size) -> {
            situations[0]++;
            var decision = Planner.plan(members, size);
            PlannerRules.check(members, size, decision);
            seen.merge(name(decision), 1L, Long::sum);
        });
        System.err.println("planner: " + situations[0] + " situations " + seen);
        assertThat(situations[0]).isGreaterThan(1_000_000);
        assertThat(seen.keySet())
                .as("every move and every end is reached, so no rule is vacuous")
                .contains(
                        "AddLearner", "CreateCandidate", "DeletePod", "Hibernate", "MoveLeader", "OpenGate", "Promote")
                .contains("ReleaseVolume", "Remove", "RestorePod", "Settled", "Wait", "Blocked");
    }

    @Test
    void everyDecisionForSixToEightMembersObeysTheRules() {
        var random = new Random(Samples.firstSeed(20261122));
        for (int i = 0; i < RANDOM_STATES; i++) {
            var members = randomMembers(random, 6 + random.nextInt(3));
            int size = random.nextInt(LARGEST_SIZE + 1);
            PlannerRules.check(members, size, Planner.plan(members, size));
        }
    }

    @LargeOnly
    @Test
    void thePlannerFinishesIfEverythingItWaitsForHappens() {
        forEverySituation(Samples.size(3, 4), (members, size) -> {
            if (size > 0 || members.stream().anyMatch(member -> member.state().voter())) {
                assertFinishes(members, size, true);
                assertFinishes(members, size, false);
            }
        });
    }

    /** Kept for the message of a failure. */
    private record Step(List<Member> members, Decision decision) {}

    private static void assertFinishes(List<Member> members, int size, boolean persistent) {
        var simulation = new PlannerWorld(members, persistent);
        var steps = new ArrayList<Step>();
        for (int step = 0; step < 120; step++) {
            var decision = Planner.plan(simulation.members(), size);
            steps.add(new Step(simulation.members(), decision));
            PlannerRules.check(simulation.members(), size, decision);
            if (decision instanceof Decision.Settled || decision instanceof Decision.Blocked) {
                return;
            } else if (decision instanceof Decision.Do act) {
                simulation.apply(act.move());
                if (act.move() instanceof Move.Hibernate) {
                    return;
                }
            } else {
                var before = simulation.members();
                simulation.pass();
                if (before.equals(simulation.members())) {
                    assertThat(withoutQuorum(before))
                            .as("waits forever: %s", steps)
                            .isTrue();
                    return;
                }
            }
        }
        throw new AssertionError("does not finish: " + steps);
    }

    /** Without a healthy majority of voting members nothing can be changed, and the next quorum read fails. */
    private static boolean withoutQuorum(List<Member> members) {
        long voters = members.stream().filter(m -> m.state().voter()).count();
        long healthy = members.stream().filter(m -> m.state() == VOTER_SERVING).count();
        return voters == 0 || 2 * healthy <= voters;
    }

    /** Unordered combinations of states, each with every voter as the leader, and with none, and every size. */
    private static void forEverySituation(int most, BiConsumer<List<Member>, Integer> test) {
        var states = new ArrayList<MemberState>();
        combine(states, 0, most, test);
    }

    private static void combine(List<MemberState> states, int from, int most, BiConsumer<List<Member>, Integer> test) {
        if (!states.isEmpty()) {
            withEachLeader(states, test);
        }
        if (states.size() == most) {
            return;
        }
        for (int next = from; next < STATES.length; next++) {
            states.add(STATES[next]);
            combine(states, next, most, test);
            states.remove(states.size() - 1);
        }
    }

    private static void withEachLeader(List<MemberState> states, BiConsumer<List<Member>, Integer> test) {
        for (int leader = -1; leader < states.size(); leader++) {
            boolean same = leader > 0 && states.get(leader) == states.get(leader - 1);
            if (leader >= 0 && (same || !states.get(leader).voter())) {
                continue;
            }
            var members = members(states, leader);
            for (int size = 0; size <= LARGEST_SIZE; size++) {
                test.accept(members, size);
            }
        }
    }

    private static List<Member> members(List<MemberState> states, int leader) {
        var members = new ArrayList<Member>();
        for (int i = 0; i < states.size(); i++) {
            members.add(new Member("m" + i, states.get(i).listed() ? i + 1 : 0, states.get(i), i == leader));
        }
        return List.copyOf(members);
    }

    /** Half of the members serve, so that situations with and without a quorum occur. */
    private static List<Member> randomMembers(Random random, int number) {
        var states = new ArrayList<MemberState>();
        for (int i = 0; i < number; i++) {
            states.add(random.nextBoolean() ? VOTER_SERVING : STATES[random.nextInt(STATES.length)]);
        }
        Collections.shuffle(states, random);
        int leader = random.nextInt(number + 1) - 1;
        return members(states, leader >= 0 && states.get(leader).voter() ? leader : -1);
    }

    private static String name(Decision decision) {
        return decision instanceof Decision.Do act
                ? act.move().getClass().getSimpleName()
                : decision.getClass().getSimpleName();
    }

    @Test
    void theReasonsOfWaitsAndBlocksAreAllReached() {
        var reached = new EnumMap<Reason, Integer>(Reason.class);
        forEverySituation(3, (members, size) -> {
            var decision = Planner.plan(members, size);
            if (decision instanceof Decision.Wait wait) {
                reached.merge(wait.reason(), 1, Integer::sum);
            } else if (decision instanceof Decision.Blocked blocked) {
                reached.merge(blocked.reason(), 1, Integer::sum);
            }
        });
        assertThat(reached)
                .containsOnlyKeys(
                        Reason.LEARNER_STARTING,
                        Reason.MEMBER_NOT_STARTED,
                        Reason.MEMBER_LEAVING,
                        Reason.MEMBER_SILENT,
                        Reason.POD_LEAVING,
                        Reason.TOO_FEW_HEALTHY,
                        Reason.LEADER_UNSETTLED,
                        Reason.ETCD_UNREACHABLE,
                        Reason.QUORUM_LOST,
                        Reason.DATA_LOST,
                        Reason.FOREIGN_MEMBER);
    }
}
