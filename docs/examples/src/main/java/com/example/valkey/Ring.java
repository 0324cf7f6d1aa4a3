package com.example.valkey;

import com.example.valkey.Valkey.Change;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How Valkey's slots are spread over the members. Each key belongs to one slot.
 *
 * @param slots the number of slots of each member that Valkey knows, also of one that is down
 * @param joined the members that answer, and about which all others agree
 */
// region valkey-ring
record Ring(Map<Integer, Integer> slots, Set<Integer> joined) {
    static final int SLOTS = 16_384;

    Set<Integer> members() {
        return slots.keySet();
    }

    /** The next step for a member that has to leave. */
    Change planDrain(int member, int size) {
        return slotsOf(member) > 0 ? planMove(member, size) : new Change.Remove(member);
    }

    /** The next step until this many members have joined, and have equal shares. */
    Optional<Change> planGrowth(int size) {
        var needed = Stream.concat(range(size), slots.keySet().stream().filter(member -> slotsOf(member) > 0));
        var stranger = needed.filter(member -> !joined.contains(member)).min(Integer::compare);
        var donor = range(size).filter(member -> surplus(member, size) > 0).findFirst();
        return stranger.<Change>map(Change.Join::new).or(() -> donor.map(member -> planMove(member, size)));
    }
    // endregion

    private Change planMove(int from, int size) {
        int to = range(size)
                .filter(member -> surplus(member, size) < 0)
                .findFirst()
                .orElse(0);
        return new Change.Move(from, to, Math.max(1, Math.min(surplus(from, size), -surplus(to, size))));
    }

    private int surplus(int member, int size) {
        int share = member < size ? SLOTS / size + (member < SLOTS % size ? 1 : 0) : 0;
        return slotsOf(member) - share;
    }

    private int slotsOf(int member) {
        return slots.getOrDefault(member, 0);
    }

    private static Stream<Integer> range(int size) {
        return IntStream.range(0, size).boxed();
    }
}
