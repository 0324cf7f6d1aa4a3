package io.operatorlib.etcd.internal.cluster.arbiter;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ArbiterTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    /**
     * The columns are the kinds of hold. A proposal waits always (x), unless it repairs an alarm (a), unless it repairs a
     * corruption (c), or never (.).
     */
    private static final String TABLE = """
            IMPACT          LAST_COPY DEFRAGMENTATION CORRUPTION SUCCESSOR UNHEALTHY NOT_READY CHANGE COPY UNCHECKED HASHING UPLOAD
            NONE            .         .               .          .         .         .         .      .    .         .       .
            SILENT_RESTART  x         x               .          .         .         .         .      .    .         .       .
            SILENT_REMOVAL  .         x               c          x         .         .         .      .    .         .       .
            CLEANUP         .         .               .          .         .         .         .      .    .         .       .
            JOIN            .         x               c          .         .         .         .      .    a         .       .
            RECONFIGURATION .         x               c          .         x         .         .      .    a         .       .
            STALL           .         x               c          .         x         a         x      a    a         x       .
            RESTART         x         x               c          .         x         a         .      .    a         x       .
            REMOVAL         .         x               c          .         .         a         .      .    a         .       .
            DROP_HISTORY    .         x               c          .         x         .         x      .    .         .       x
            SHUTDOWN        x         x               .          .         .         .         .      .    .         .       .
            REPLACE_CLUSTER .         .               .          .         .         .         .      .    .         .       x
            """;

    private static List<String> row(String name) {
        return TABLE.lines()
                .map(line -> List.of(line.split(" +", -1)))
                .filter(cells -> cells.get(0).equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Proposal proposal(Priority priority, Impact impact, String member) {
        return Proposal.of(priority, impact, Plan.withoutStatus())
                .withMember(member)
                .withReport(Report.waiting(Reason.CHANGING, "changing " + member));
    }

    private static Hold hold(Hold.Kind kind) {
        return Hold.of(kind, Report.waiting(Reason.CHANGING, kind.name()));
    }

    private static Arbiter decide(Contribution contribution) {
        return new Arbiter(List.of(contribution), NOW);
    }

    @ParameterizedTest
    @EnumSource
    void aProposalIsGrantedOrLearnsWhichHoldItWaitsFor(Hold.Kind kind) {
        for (var impact : Impact.values()) {
            String cell = row(impact.name()).get(row("IMPACT").indexOf(kind.name()));
            for (var priority : Priority.values()) {
                boolean waits = cell.equals("x")
                        || (!cell.equals(".")
                                && priority != Priority.CORRUPTION
                                && (cell.equals("c") || priority != Priority.NO_SPACE));
                var proposal = proposal(priority, impact, "a");
                var arbiter = decide(Contribution.of(proposal).with(hold(kind)));
                assertThat(arbiter.findCause(proposal).map(Report::message).orElse("granted"))
                        .as("%s for %s", impact, priority)
                        .isEqualTo(waits ? kind.name() : "granted");
                assertThat(arbiter.granted()).hasSize(waits ? 0 : 1);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void ofTwoDisruptionsOnlyTheMoreUrgentIsGranted(Impact first) {
        var harmless = Set.of(Impact.NONE, Impact.SILENT_RESTART);
        for (var second : Impact.values()) {
            var urgent = proposal(Priority.NO_SPACE, first, "a");
            var other = proposal(Priority.ROLLOUT, second, "b");
            var arbiter = decide(Contribution.of(other).with(urgent));
            assertThat(arbiter.granted()).startsWith(urgent);
            assertThat(arbiter.findCause(other))
                    .isEqualTo(urgent.report().filter(_ -> !harmless.contains(first) && !harmless.contains(second)));
        }
    }

    @Test
    void aProposalThatWaitsDelaysNoLessUrgentOne() {
        var join = proposal(Priority.RESIZE, Impact.JOIN, "b");
        assertThat(decide(Contribution.of(proposal(Priority.NO_SPACE, Impact.STALL, "a"))
                                .with(join)
                                .with(hold(Hold.Kind.CHANGE)))
                        .granted())
                .containsExactly(join);
    }

    @Test
    void nothingElseIsDoneToAMemberThatIsRestarted() {
        var restart = proposal(Priority.REPAIR, Impact.SILENT_RESTART, "a");
        assertThat(decide(Contribution.of(proposal(Priority.ROUTINE, Impact.NONE, "a"))
                                .with(restart))
                        .granted())
                .containsExactly(restart);
    }

    @Test
    void aHoldEndsAtItsDeadlineAndSparesItsExemptMembers() {
        var restart = Contribution.of(proposal(Priority.ROLLOUT, Impact.RESTART, "a"));
        var hold = hold(Hold.Kind.NOT_READY);
        var before = decide(restart.with(hold.until(NOW.plusSeconds(1)).except(List.of("b"))));
        assertThat(before.granted()).isEmpty();
        assertThat(before.nextDeadline()).contains(NOW.plusSeconds(1));
        assertThat(decide(restart.with(hold.until(NOW))).granted()).hasSize(1);
        assertThat(decide(restart.with(hold.except(List.of("a")))).granted()).hasSize(1);
    }
}
