package io.operatorlib.postgres.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import testsupport.ChildProcess;
import testsupport.Command;

@EnabledOnOs(OS.LINUX)
class PodProcessesIT {
    @Test
    void aSignalSparesAnotherPodOfTheSameName() {
        String uid = UUID.randomUUID().toString();
        try (var ours = startPod(uid);
                var other = startPod(UUID.randomUUID().toString())) {
            var processes = new PodProcesses(uid);
            assertThat(processes.all().map(ProcessHandle::pid))
                    .containsExactly(ours.process().pid());

            processes.signal("KILL");

            ours.awaitExit();
            assertThat(other.process().isAlive()).isTrue();
        }
    }

    @Test
    void aMissingPodHasNoProcesses() {
        try (var withEmptyUid = startPod("")) {
            assertThat(new PodProcesses("").all().map(ProcessHandle::pid))
                    .doesNotContain(withEmptyUid.process().pid());
        }
    }

    private static ChildProcess startPod(String uid) {
        var pod = Command.of("sh", "-c", "echo started; read -r line")
                .env("POD_NAME", "db-1")
                .env("POD_UID", uid)
                .start();
        pod.await(() -> pod.output().contains("started"));
        return pod;
    }
}
