package io.operatorlib.postgres.demo;

import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.story.Teller;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** The life of a PostgreSQL cluster: created, damaged and repaired, switched over, changed, resized, left alone, deleted. */
final class Demo {
    static final String NAME = "db";

    /** A step takes seconds; a machine with other things to do may take a while longer. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int WRITES = 50;

    private static final String NEXT_IMAGE = "operatorlib.io/postgres-instance:next";
    private static final String BUFFERS = "64MB";

    private final Machine machine;
    private final PostgresAdmin admin;
    private final Teller teller;

    Demo(Machine machine, PostgresAdmin admin, Teller teller) {
        this.machine = machine;
        this.admin = admin;
        this.teller = teller;
    }

    Machine machine() {
        return machine;
    }

    private static String cluster(String name, int instances, boolean synchronous) {
        return """
                apiVersion: postgres.operatorlib.io/v1beta1
                kind: PostgresCluster
                metadata:
                  name: %s
                spec:
                  instances: %d
                  failover: {leaseSeconds: 5}
                  synchronous: %s
                  storage: {emptyDir: {}}
                """.formatted(name, instances, synchronous);
    }

    void install(String manifest) throws Exception {
        teller.chapter("The operator is installed: one manifest");
        admin.apply(manifest);
        teller.step("one of its pods is ready", PATIENCE, () -> admin.operatorPods() + " pods", admin::operatorReady);
    }

    void create() throws Exception {
        create(true);
    }

    void create(boolean synchronous) throws Exception {
        teller.chapter("Create: a PostgresCluster of three" + (synchronous ? "" : ", whose commits wait for nobody"));
        admin.apply(cluster(NAME, 3, synchronous));
        step("a primary and two replicas that stream", 3);
    }

    void createExample() throws Exception {
        teller.chapter("Create: the PostgresCluster of deploy/example.yaml");
        admin.apply(Files.readString(machine.module().resolve("deploy/example.yaml")));
        step("a primary and two replicas that stream", 3);
    }

    /**
     * Tells the demo.
     *
     * @param whole whether a machine stands still, the cluster is resized, and the operator is away, too
     * @return the writes that were acknowledged and lost
     */
    List<Long> tell(boolean whole) throws Exception {
        create();
        List<Long> lost = live(whole);
        delete();
        return lost;
    }

    /** What happens to the cluster between its creation and its deletion. */
    List<Long> live(boolean whole) throws Exception {
        try (var writer = writer()) {
            teller.step(
                    "an application writes", PATIENCE, () -> writer.count() + " writes", () -> writer.count() > WRITES);
            killProcess(writer);
            loseData(writer);
            switchOver(writer);
            rollOut();
            if (whole) {
                freeze(writer);
                resize(5);
                resize(2);
                away(writer);
            }
            List<Long> lost = writer.stopAndFindLost();
            teller.note(writer.count() + " writes acknowledged, " + lost.size() + " lost, " + writer.failedTries()
                    + " tries repeated, taken by " + writer.takers());
            return lost;
        }
    }

    /** An application that writes to the cluster, wherever its primary is. */
    Writer writer() {
        return new Writer("app", client(), Writer.Pace.FAST);
    }

    private Client client() {
        return new Client(machine.programs(), () -> admin.addresses(NAME), admin.password(NAME));
    }

    void killProcess(Writer writer) throws Exception {
        String primary = admin.primary(NAME);
        var postmaster = postmaster(primary);
        teller.chapter("A process dies: kill -9 " + postmaster.pid() + " (PostgreSQL of " + primary + ", the primary)");
        int before = writer.count();
        postmaster.destroyForcibly();
        teller.step(
                "it is started again in place, and takes writes",
                PATIENCE,
                this::summary,
                () -> !postmaster.isAlive() && writer.count() > before + WRITES);
        step("all serve", 3);
    }

    /** @return from the loss to the first write that the next primary acknowledged */
    Duration loseData(Writer writer) throws Exception {
        String primary = admin.primary(NAME);
        teller.chapter("The primary's data is lost: its pod is deleted at once (" + primary + ")");
        long begin = System.nanoTime();
        admin.lose(primary);
        teller.step(
                "another one takes writes",
                PATIENCE,
                this::summary,
                () -> writer.firstBy(primary, begin).isPresent());
        var time = Duration.ofNanos(writer.firstBy(primary, begin).orElseThrow() - begin);
        teller.note("the first write was acknowledged after " + Teller.seconds(time) + "; the Lease lasts 5 s");
        step("the former primary follows", 3);
        return time;
    }

    void switchOver(Writer writer) throws Exception {
        String primary = admin.primary(NAME);
        String next = primary.equals("db-3") ? "db-2" : "db-3";
        teller.chapter("Switch-over: kubectl patch … spec.primary=" + next);
        long begin = System.nanoTime();
        admin.patch(NAME, "{\"primary\":\"" + next + "\"}");
        teller.step(
                next + " takes writes",
                PATIENCE,
                this::summary,
                () -> writer.firstBy(primary, begin).isPresent());
        step(primary + " follows", 3);
    }

    void rollOut() throws Exception {
        teller.chapter("Another image and a parameter that needs a restart: kubectl patch … spec.image=" + NEXT_IMAGE
                + " spec.parameters.shared_buffers=" + BUFFERS);
        admin.patch(
                NAME,
                "{\"primary\":null,\"image\":\"" + NEXT_IMAGE + "\",\"parameters\":{\"shared_buffers\":\"" + BUFFERS
                        + "\"}}");
        teller.step(
                "all instances have both, one after the other, the primary last",
                PATIENCE,
                this::summary,
                () -> admin.runs(NAME, NEXT_IMAGE) && admin.healthy(NAME, 3));
        try (var session = client().connect()) {
            String buffers = Client.answer(session, "show shared_buffers").orElse("no answer");
            teller.note("show shared_buffers: " + buffers);
            if (!buffers.equals(BUFFERS)) {
                throw new IllegalStateException("the parameter is not in force: " + buffers);
            }
        }
    }

    void pauseReplicas() throws Exception {
        String primary = admin.primary(NAME);
        teller.chapter("The primary restarts after ALTER SYSTEM SET max_connections = 200");
        try (var session = client().connect()) {
            var _ = Client.answer(session, "alter system set max_connections = 200")
                    .orElseThrow();
        }
        postmaster(primary).destroyForcibly();
        teller.step("both replicas stream, and neither counts as healthy", PATIENCE, this::summary, () -> {
            var status = admin.status(NAME);
            long paused = Json.objects(status, "instances").stream()
                    .filter(each -> Json.flag(each, "streaming")
                            && Json.text(each, "problem").contains("replay is paused"))
                    .count();
            return paused == 2
                    && Json.number(0, status, "ready") == 1
                    && Json.text(status, "phase").equals("ReplicaNotStreaming");
        });
    }

    void freeze(Writer writer) throws Exception {
        String primary = admin.primary(NAME);
        teller.chapter("The primary's machine stands still: kill -STOP all processes of " + primary);
        admin.patch(NAME, "{\"primary\":null}");
        long begin = System.nanoTime();
        var processes = admin.processes(primary);
        processes.signal("STOP");
        teller.step(
                "another one takes writes",
                PATIENCE,
                this::summary,
                () -> writer.firstBy(primary, begin).isPresent());
        long next = writer.firstBy(primary, begin).orElseThrow();
        processes.signal("CONT");
        teller.note(primary + " goes on, its Lease long over");
        step("it follows", 3);
        long late = writer.acknowledged().stream()
                .filter(write -> write.nanos() - next > 0 && write.instance().equals(primary))
                .count();
        teller.note(late + " writes were acknowledged by it since");
        if (late > 0) {
            throw new IllegalStateException("two primaries took writes");
        }
    }

    void resize(int instances) throws Exception {
        teller.chapter("Resize: " + admin.pods(NAME).size() + " → " + instances);
        admin.patch(NAME, "{\"instances\":" + instances + ",\"primary\":null}");
        step(instances + " instances serve", instances);
    }

    void away(Writer writer) throws Exception {
        teller.chapter("The operator is away");
        admin.scaleOperator(0);
        teller.step("it is gone", PATIENCE, () -> admin.operatorPods() + " pods", () -> admin.operatorPods() == 0);
        String primary = admin.primary(NAME);
        var postmaster = postmaster(primary);
        int before = writer.count();
        postmaster.destroyForcibly();
        teller.step(
                "a killed primary (" + primary + ") takes writes again",
                PATIENCE,
                () -> writer.count() + " writes",
                () -> !postmaster.isAlive() && writer.count() > before + WRITES);
        admin.scaleOperator(2);
        teller.step("the operator is back", PATIENCE, this::summary, admin::operatorReady);
        step("all serve", 2);
    }

    void delete() throws Exception {
        teller.chapter("Delete");
        admin.delete(NAME);
        teller.step(
                "nothing is left of it",
                PATIENCE,
                () -> "objects left: " + admin.remains(NAME),
                () -> !admin.exists(NAME) && admin.remains(NAME) == 0);
    }

    private String summary() {
        return admin.summary(NAME);
    }

    private void step(String what, int instances) throws Exception {
        teller.step(what, PATIENCE, this::summary, () -> admin.healthy(NAME, instances));
    }

    private ProcessHandle postmaster(String instance) {
        return admin.processes(instance)
                .postmaster()
                .orElseThrow(() -> new IllegalStateException("no PostgreSQL of " + instance + " runs here"));
    }
}
