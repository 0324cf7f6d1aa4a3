package io.operatorlib.enginetests.clientjava;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Electors that release before the work has ended, take what is not theirs, and do not end or go on for ever. */
@Execution(ExecutionMode.CONCURRENT)
class LeaderTrapsIT {
    private static final KindRef LEASES = new KindRef("coordination.k8s.io", "v1", "Lease", "leases", true);
    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final Duration AT_ONCE = Duration.ZERO;
    private static final Duration A_WHILE = Duration.ofMillis(700);

    private final TrapServer server = new TrapServer();
    private final List<Rival> rivals = new ArrayList<>();

    @AfterEach
    void end() {
        rivals.forEach(rival -> rival.stop(Duration.ofSeconds(5)));
        server.close();
    }

    private Rival start(String name, Duration lease, Duration workGoesOn) {
        var rival = new Rival(server, name, lease, workGoesOn);
        rivals.add(rival);
        return rival;
    }

    private static void make(TrapServer server, String rest) {
        server.user.create(
                LEASES,
                "default",
                Json.parse("{\"metadata\":{\"name\":\"work\"}" + rest.replace('\'', '"') + "}"),
                "helm");
    }

    @Test
    void t7a_aStandbyStopsOnRequest() {
        assertThat(start("a", LEASE, AT_ONCE).leads()).isTrue();
        var second = start("b", LEASE, AT_ONCE);
        TrapServer.pass(A_WHILE);
        assertThat(second.stop(Duration.ofSeconds(2))).isTrue();
    }

    @Test
    void t7b_theLeaseIsReleasedWhenTheWorkHasEnded() {
        var longer = Duration.ofMillis(2_500);
        var first = start("a", LEASE, longer);
        assertThat(first.leads()).isTrue();
        var second = start("b", LEASE, AT_ONCE);
        TrapServer.pass(A_WHILE);
        assertThat(first.stop(Duration.ofSeconds(5))).isTrue();
        assertThat(second.leads()).isTrue();
        var overlap = Rival.overlap(first, second);
        assertThat(overlap).isLessThanOrEqualTo(Duration.ZERO);
    }

    @Test
    void t7c_aSlowReplyProlongsNothing() {
        var first = start("a", LEASE, AT_ONCE);
        assertThat(first.leads()).isTrue();
        var second = start("b", LEASE, AT_ONCE);
        TrapServer.pass(A_WHILE);
        // a renewal takes effect at once, its reply is late, and after that nothing gets through
        slowThenCut(server, first);
        assertThat(second.leads()).isTrue();
        assertThat(TrapServer.comes(() -> !first.working)).isTrue();
        var overlap = Rival.overlap(first, second);
        assertThat(overlap).isLessThanOrEqualTo(Duration.ZERO);
    }

    private static void slowThenCut(TrapServer server, Rival leader) {
        Duration late = Duration.ofMillis(1_300);
        leader.wire.replies = late;
        long renewals = renewals(server);
        assertThat(TrapServer.comes(() -> renewals(server) > renewals)).isTrue();
        TrapServer.pass(late.minusMillis(50));
        leader.wire.cut = true;
        leader.wire.replies = Duration.ZERO;
    }

    private static long renewals(TrapServer server) {
        return server.requests.stream()
                .filter(request -> request.method() == io.operatorlib.spi.ApiRequest.Method.PUT)
                .count();
    }

    @Test
    void t7d_aFormerLeaderWaitsForTheEndOfItsWork() {
        var first = start("a", LEASE, A_WHILE);
        assertThat(first.leads()).isTrue();
        first.wire.cut = true;
        assertThat(TrapServer.comes(() -> first.toldToEnd != 0)).isTrue();
        first.wire.cut = false;
        assertThat(TrapServer.comes(() -> first.began.get() == 2)).isTrue();
        assertThat(first.workBegan)
                .as("the next term begins after the last one's work")
                .isGreaterThan(first.workEnded);
    }

    @Test
    void t7e_whoseOwnLeaseIsShorterWaitsForTheOneThatTheHolderDeclared() {
        var longer = Duration.ofSeconds(12);
        var first = start("a", longer, AT_ONCE);
        assertThat(first.leads()).isTrue();
        var second = start("b", Duration.ofSeconds(1), AT_ONCE);
        TrapServer.pass(Duration.ofSeconds(4));
        assertThat(second.began).hasValue(0);
        assertThat(first.working).isTrue();
    }

    @Test
    void t9_aLeaseThatAnInstallerMadeIsTaken() {
        for (String spec : List.of("", ",'spec':{}", ",'spec':{'holderIdentity':''}")) {
            try (var fresh = new TrapServer()) {
                make(fresh, spec);
                var rival = new Rival(fresh, "a", LEASE, AT_ONCE);
                assertThat(TrapServer.comes(() -> rival.working, Duration.ofSeconds(2)))
                        .isTrue();
                assertThat(rival.stop(Duration.ofSeconds(5))).isTrue();
            }
        }
    }

    @Test
    void t35_aStandbyThatNeverLedGetsNoStopCallback() {
        assertThat(start("a", LEASE, AT_ONCE).leads()).isTrue();
        var second = start("b", LEASE, AT_ONCE);
        TrapServer.pass(A_WHILE);
        assertThat(second.stop(Duration.ofSeconds(5))).isTrue();
        assertThat(second.began).hasValue(0);
        assertThat(second.toldToEnd).isZero();
    }

    @Test
    void t36_oneExceptionInARenewalCostsNothing() {
        var rival = start("a", LEASE, AT_ONCE);
        assertThat(rival.leads()).isTrue();
        rival.next = new IllegalStateException("a bug in a renewal");
        TrapServer.pass(LEASE);
        assertThat(rival.next).as("it was thrown").isNull();
        assertThat(rival.working).isTrue();
        assertThat(rival.began).hasValue(1);
    }

    @Test
    void t39_aLeaseThatIsReleasedIsNoticedAtOnce() {
        var six = Duration.ofSeconds(6);
        var first = start("a", six, AT_ONCE);
        assertThat(first.leads()).isTrue();
        var second = start("b", six, AT_ONCE);
        TrapServer.pass(A_WHILE);
        assertThat(first.stop(Duration.ofSeconds(5))).isTrue();
        assertThat(second.leads()).isTrue();
    }

    @Test
    void t40_aLeaseIsTakenWhenItsDurationHasPassedHereAndAReleasedOneAtOnce() {
        String expired = ",'spec':{'holderIdentity':'gone','leaseDurationSeconds':2,'leaseTransitions':7,"
                + "'acquireTime':'2020-01-01T00:00:00.000000Z','renewTime':'2020-01-01T00:00:00.000000Z'}";
        make(server, expired);
        long before = System.nanoTime();
        var rival = start("a", Duration.ofSeconds(6), AT_ONCE);
        assertThat(rival.leads()).isTrue();
        var waited = Duration.ofNanos(rival.workBegan - before);
        assertThat(waited).as("the duration that the lease declares").isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void t41_aFormerLeaderStandsByAndLeadsAgainInALaterTerm() {
        var rival = start("a", LEASE, AT_ONCE);
        assertThat(rival.leads()).isTrue();
        rival.wire.cut = true;
        assertThat(TrapServer.comes(() -> !rival.working)).isTrue();
        rival.wire.cut = false;
        assertThat(rival.leads()).isTrue();
        TrapServer.pass(A_WHILE);
        assertThat(rival.elector.status().term()).isEqualTo(2);
    }
}
