package io.operatorlib.testing.apiserver;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** Connects clients to the containers of pods. Implemented by the component that runs the pods. */
public interface PodConnections {
    /**
     * Starts a command in a running container. The caller ends it by destroying the process.
     *
     * @param pod the stored object; must not be modified
     * @param terminal whether it gets a terminal, so that all its output is on standard output
     * @throws IOException with a readable message, if the command cannot be started
     */
    Process exec(JsonObject pod, String container, List<String> command, boolean terminal) throws IOException;

    /**
     * Connects to a port of a running pod.
     *
     * @throws IOException with a readable message, if the port cannot be reached
     */
    Socket connect(JsonObject pod, int port) throws IOException;

    /** Whether a program runs in the pod that could listen on a port. If not, port forwarding is refused with 501. */
    default boolean hasPorts(JsonObject pod) {
        return true;
    }

    /** Whether a command runs on after its client has left, as on a kubelet. If not, the command is killed. */
    default boolean keepsAbandonedCommands() {
        return false;
    }
}
