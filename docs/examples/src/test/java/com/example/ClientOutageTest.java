package com.example;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import testsupport.Slow;

/** Runs a real {@link ExternalClient} in the simulation. Only its transport is replaced, so outages reach its handling of errors. */
@Slow
class ClientOutageTest {
    record Spec(String text) {}

    record Status() {}

    record Note(String text) {}

    private static final Kind<Spec, Status> BOARD = Kind.of("example.com", "v1", "Board", Spec.class, Status.class);
    private static final ExternalKind<Note> NOTE =
            ExternalKind.of("note", Note.class).holdsNoData();

    /** In production, HTTP requests. Each throws an {@link UncheckedIOException} if it gets no reply. */
    interface Transport {
        Map<String, Note> get(String folder);

        void put(String folder, String name, Note note);

        void delete(String folder, String name);
    }

    record SimulatedTransport(SimPorts ports, Table<String, String, Note> notes) implements Transport {
        @Override
        public Map<String, Note> get(String folder) {
            return ports.call("get " + folder, () -> new TreeMap<>(notes.row(folder)));
        }

        @Override
        public void put(String folder, String name, Note note) {
            write("put " + folder + "/" + name, () -> notes.put(folder, name, note) == null);
        }

        @Override
        public void delete(String folder, String name) {
            write("delete " + folder + "/" + name, () -> notes.remove(folder, name) != null);
        }

        private void write(String what, Supplier<Boolean> change) {
            var _ = ports.effect(what, change, () -> new UncheckedIOException(new IOException("no reply")));
        }
    }

    /** @param hidesErrors plants a bug: a failed listing counts as empty */
    record Client(Transport transport, boolean hidesErrors) implements ExternalClient<Note> {
        @Override
        public Map<String, Note> list(ExternalCall call) {
            try {
                return transport.get(call.owner());
            } catch (UncheckedIOException e) {
                if (hidesErrors) {
                    return Map.of();
                }
                throw e;
            }
        }

        @Override
        public void create(ExternalCall call, String name, Note wanted) {
            update(call, name, wanted);
        }

        @Override
        public void update(ExternalCall call, String name, Note wanted) {
            transport.put(call.owner(), name, wanted);
        }

        @Override
        public void delete(ExternalCall call, String name) {
            transport.delete(call.owner(), name);
        }
    }

    private static Operator operator(Client client) {
        var notes = ExternalSystem.withUniqueKeys(BOARD, "example.com/notes", meta -> "boards/" + meta.key())
                .kind(NOTE, client);
        return Operator.named("boards")
                .crd(Crd.hub(BOARD))
                .controller(Controller.of(BOARD)
                        .manages(notes)
                        .reconcile(seen -> Plan.of(new Status())
                                .apply(NOTE, "top", new Note(seen.spec().text()))));
    }

    private static SimCluster start(Sim sim, boolean hidesErrors) {
        Table<String, String, Note> notes = TreeBasedTable.create();
        return SimCluster.running(
                sim, ports -> operator(new Client(new SimulatedTransport(ports, notes), hidesErrors)));
    }

    private static void runOutages(boolean hidesErrors) throws Throwable {
        var scenario = ChaosScenario.ofFixture("board", sim -> start(sim, hidesErrors), cluster -> cluster)
                .given(BOARD, "news", new Spec("hello"));
        Checks.tests(scenario)
                .filter(test -> test.getDisplayName().equals("outages"))
                .findFirst()
                .orElseThrow()
                .getExecutable()
                .execute();
    }

    @Test
    void aClientThatThrowsPasses() throws Throwable {
        runOutages(false);
    }

    @Test
    void aClientThatHidesAFailedListingLeavesANoteBehind() {
        assertThatThrownBy(() -> runOutages(true)).hasMessageContaining("something is left in an external system");
    }
}
