package io.operatorlib.postgres.sim;

import io.operatorlib.testing.SimPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;

/** Runs the changes of one {@link ModelServer} as effects of the simulation, which can crash there or lose the reply. */
final class ModelEffects {
    /** A change of the server's data or process. */
    interface Change {
        void run() throws IOException;
    }

    private final String name;
    private final PostgresModel world;
    private final SimPorts ports;

    ModelEffects(String name, PostgresModel world, SimPorts ports) {
        this.name = name;
        this.world = world;
        this.ports = ports;
    }

    /**
     * Runs a change.
     *
     * @throws IOException if the change fails, or if its reply is lost
     */
    void run(String what, Change change) throws IOException {
        try {
            ports.effect(
                    name + " " + what,
                    () -> {
                        try {
                            change.run();
                            return name;
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    () -> new UncheckedIOException(new IOException("it is not known whether it " + what)));
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** Runs a change like an SQL statement whose result the caller ignores: a failure is only recorded. */
    void runIgnoringFailure(String what, Change change) {
        try {
            run(what, change);
        } catch (IOException e) {
            world.note(name + " " + what + ": " + e.getMessage());
        }
    }

    /** Lets the virtual time pass that an operation takes. */
    void pause(Duration time) throws InterruptedException {
        ports.scheduler().sleep(time);
    }
}
