package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.testing.chaos.BuggyOperator.RoomSpec;
import io.operatorlib.testing.chaos.BuggyOperator.RoomStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Shared runs find a bug that shows at only one of twelve writes of a stage, although other faults come before and after it. */
@LargeOnly
class LongStagesTest {
    private static final List<String> PARTS =
            List.of("door", "window", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l");

    @ParameterizedTest
    @ValueSource(ints = {3, 8})
    void aCrashThatDamagesTheStoredStateIsFound(int skipped) {
        assertFound(new BuggyOperator(
                "takes a part for granted",
                _ -> seen -> plan(seen, part -> part != skipped || has(seen, part) || !has(seen, part - 1))));
    }

    /** Any later restart repairs this bug. */
    @ParameterizedTest
    @ValueSource(ints = {3, 8})
    void aCrashThatDamagesOnlyTheMemoryIsFound(int partsAtStart) {
        assertFound(new BuggyOperator("omits the last part after a start in the middle", _ -> {
            Map<String, Integer> atStart = new HashMap<>();
            return seen -> {
                int first = atStart.computeIfAbsent(
                        seen.meta().uid(), _ -> seen.owned(V1ConfigMap.class).size());
                return plan(seen, part -> first != partsAtStart || part != PARTS.size() - 1);
            };
        }));
    }

    /** Under a leader election, each write has a timeout that depends on the Lease, and so on earlier faults. */
    @Slow
    @Test
    void theSharedRunsOfALeaderReachNineInTenOfTheirPoints() throws Throwable {
        var logger = (Logger) LoggerFactory.getLogger(Checks.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.DEBUG);
        try {
            ChecksTest.run("crashPoints", new BuggyOperator("leads", _ -> seen -> plan(seen, _ -> true)).elected());
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }

        Matcher firstRound = Pattern.compile(
                        "leads, elected check=crashPoints runs=(\\d+) points=(\\d+) reached=(\\d+)")
                .matcher(lines.list.toString());
        assertThat(firstRound.find()).isTrue();
        int points = Integer.parseInt(firstRound.group(2));
        assertThat(Integer.parseInt(firstRound.group(1))).as("runs").isLessThan(points / 3);
        assertThat(Integer.parseInt(firstRound.group(3))).as("reached").isGreaterThanOrEqualTo(points * 9 / 10);
    }

    private static void assertFound(BuggyOperator bug) {
        assertThatThrownBy(() -> ChecksTest.run("crashPoints", bug.scenario()))
                .hasMessageContainingAll("failed in a run with one fault", "there are 11 configmaps instead of 12");
    }

    private static boolean has(Observed<RoomSpec, RoomStatus> seen, int part) {
        return seen.owned(V1ConfigMap.class, seen.meta().name() + "-" + PARTS.get(part))
                .isPresent();
    }

    private static Plan<RoomStatus> plan(Observed<RoomSpec, RoomStatus> seen, IntPredicate wanted) {
        var plan = Plan.of(new RoomStatus(2));
        for (int part = 0; part < PARTS.size(); part++) {
            var data = Map.of("colour", part < 2 ? seen.spec().colour() : "grey");
            if (wanted.test(part)) {
                plan = plan.apply(new V1ConfigMap()
                        .metadata(seen.childMeta(PARTS.get(part)))
                        .data(data));
            }
        }
        return plan;
    }
}
