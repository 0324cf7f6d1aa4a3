package io.operatorlib.postgres.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.leader.ElectionStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class InstanceTest {
    private static boolean isChoiceInTerm3Void(long term, String holder) {
        var election = new ElectionStatus(false, term, Duration.ZERO, holder, false, 0, "");
        return Instance.hasAnotherLed(election, 3, "db-2.uid");
    }

    @Test
    void theTermThatAChosenReplicaHasJustAcquiredDoesNotVoidTheChoice() {
        assertThat(isChoiceInTerm3Void(4, "db-2.uid_1f")).isFalse();
        assertThat(isChoiceInTerm3Void(4, "db-1.uid_1f")).isTrue();
        assertThat(isChoiceInTerm3Void(5, "db-2.uid_1f")).isTrue();
    }
}
