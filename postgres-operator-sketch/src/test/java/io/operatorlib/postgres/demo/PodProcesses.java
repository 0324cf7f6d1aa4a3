package io.operatorlib.postgres.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import testsupport.Command;

/**
 * The processes of one pod on this machine. They are found by the pod's UID, because a second demo or a cluster such as
 * kind may run a pod of the same name.
 *
 * @param uid empty for a pod that does not exist, which has no processes
 */
record PodProcesses(String uid) {
    /** PostgreSQL's first process, if it runs. */
    Optional<ProcessHandle> postmaster() {
        return all().filter(process -> process.info().commandLine().orElse("").contains("postgres -D "))
                .findFirst();
    }

    /** Sends a signal, such as {@code STOP}, to all processes. */
    void signal(String name) {
        Command.signal(name, all().map(ProcessHandle::pid).toList());
    }

    Stream<ProcessHandle> all() {
        return uid.isEmpty()
                ? Stream.empty()
                : ProcessHandle.allProcesses()
                        .filter(process -> readEnvironment(process).contains("POD_UID=" + uid));
    }

    private static List<String> readEnvironment(ProcessHandle process) {
        Path file = Path.of("/proc", String.valueOf(process.pid()), "environ");
        try {
            return List.of(Files.readString(file, StandardCharsets.ISO_8859_1).split("\0"));
        } catch (IOException _) {
            return List.of(); // it has ended, or belongs to another user
        }
    }
}
