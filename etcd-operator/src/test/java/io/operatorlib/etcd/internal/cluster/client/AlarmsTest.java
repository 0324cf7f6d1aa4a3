package io.operatorlib.etcd.internal.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.Membership;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AlarmsTest {
    private static Set<Alarms.Type> of(String... errors) {
        return Alarms.of(
                new Membership.Member(1, "a", "", true, false, new Membership.Serving("3.6.1", List.of(errors))));
    }

    @Test
    void alarmsAreReadFromTheErrorsOfAStatus() {
        assertThat(of("memberID:10276657743932975437 alarm:CORRUPT ", "memberID: 7  alarm: NOSPACE"))
                .containsExactlyInAnyOrder(Alarms.Type.CORRUPT, Alarms.Type.NOSPACE);
    }

    @Test
    void anAlarmOfTheWholeClusterHasNoMember() {
        assertThat(of("alarm:CORRUPT ")).containsExactly(Alarms.Type.CORRUPT);
    }

    @Test
    void otherErrorsAreNoAlarms() {
        assertThat(of("etcdserver: no leader", "cannot open /CORRUPT/db")).isEmpty();
    }
}
