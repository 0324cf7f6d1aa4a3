package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SaveCommandTest {
    @ParameterizedTest
    @CsvSource({"PT60M, PT59M, true", "PT60M, PT43M, true", "PT43M, PT26M, false", "PT60M, PT35M, false"})
    void anUnverifiedSnapshotIsKeptIfAnotherMightNotFinish(Duration leftBefore, Duration leftNow, boolean repeats) {
        assertThat(SaveCommand.hasTimeToRepeat(leftBefore, leftNow)).isEqualTo(repeats);
    }

    @ParameterizedTest
    @CsvSource({"20000, 2", "2000000000, 4", "8200000000, 11"})
    void aLargerDatabaseGetsMoreTimeForItsHash(long bytes, long minutes) {
        assertThat(EtcdMember.limitHash(bytes).toMinutes()).isEqualTo(minutes);
    }
}
