package io.operatorlib.postgres.demo;

import io.operatorlib.postgres.demo.Writer.Write;
import io.operatorlib.testing.internal.local.CommandLines;
import io.operatorlib.testing.internal.story.Teller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Injects seeded faults into a cluster, episode after episode. Each instance has a writer of its own, which finds an instance
 * that accepts a write although it must not. After each episode no acknowledged write may be missing, or no more than the
 * status had announced.
 */
public final class Episodes {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final PostgresAdmin admin;
    private final Machine machine;
    private final FaultInjector injector;
    private final Teller teller;
    private final boolean synchronous;
    private final List<Writer> writers = new ArrayList<>();
    private final List<Write> lost = new ArrayList<>();

    Episodes(Machine machine, PostgresAdmin admin, FaultInjector injector, Teller teller, boolean synchronous) {
        this.machine = machine;
        this.admin = admin;
        this.injector = injector;
        this.teller = teller;
        this.synchronous = synchronous;
    }

    enum Replication {
        SYNCHRONOUS,
        ASYNCHRONOUS
    }

    @Command(name = "try-postgres episodes")
    static final class Options {
        @Parameters(index = "0", arity = "0..1")
        int episodes = 50;

        @Parameters(index = "1", arity = "0..1")
        long seed = 1;

        @Parameters(index = "2", arity = "0..1")
        Replication replication = Replication.SYNCHRONOUS;
    }

    public static void main(String[] args) throws Exception {
        var options = CommandLines.parseOrExit(new Options(), args);
        long seed = options.seed;
        boolean synchronous = options.replication == Replication.SYNCHRONOUS;
        var teller = new Teller(System.out, false);
        DemoCluster.tell(Machine.needed(), OperatorByName.class, seed, teller, (admin, demo, network) -> {
            demo.create(synchronous);
            new Episodes(demo.machine(), admin, new FaultInjector(admin, network, seed, teller), teller, synchronous)
                    .run(faults(options.episodes, seed));
        });
    }

    /** So many faults by seed: each kind once, then each kind once more, in another order. */
    static List<Fault> faults(int count, long seed) {
        var random = new SplittableRandom(seed);
        var faults = new ArrayList<Fault>();
        var deck = new ArrayList<Fault>();
        while (faults.size() < count) {
            if (deck.isEmpty()) {
                deck.addAll(List.of(Fault.values()));
            }
            faults.add(deck.remove(random.nextInt(deck.size())));
        }
        return faults;
    }

    /**
     * Lets all of these happen, one after the other.
     *
     * @throws IllegalStateException if two instances took writes, or one was lost that must not be
     */
    void run(List<Fault> faults) throws Exception {
        for (String instance : FaultInjector.INSTANCES) {
            var client = client(() -> admin.address(instance).map(List::of).orElse(List.of("127.255.255.253")));
            writers.add(new Writer(instance, client, Writer.Pace.STEADY));
        }
        try (var announced = new AnnouncedLoss(admin)) {
            for (int i = 0; i < faults.size(); i++) {
                teller.chapter("Episode " + (i + 1) + " of " + faults.size());
                injector.happen(faults.get(i), this::replaced);
                long healed = System.nanoTime();
                teller.step(
                        "all serve",
                        PATIENCE,
                        () -> admin.summary(Demo.NAME),
                        () -> admin.healthy(Demo.NAME, FaultInjector.INSTANCES.size()) && replaced("", healed));
                judge(announced);
            }
        } catch (IllegalStateException e) {
            FaultInjector.INSTANCES.forEach(instance -> teller.say("---- " + instance + "\n" + admin.log(instance)));
            throw e;
        } finally {
            writers.forEach(Writer::close);
        }
    }

    private Client client(Supplier<List<String>> addresses) {
        return new Client(machine.programs(), addresses, admin.password(Demo.NAME));
    }

    private boolean replaced(String former, long since) {
        return writers.stream().anyMatch(writer -> writer.firstBy(former, since).isPresent());
    }

    private WriteHistory history() {
        return new WriteHistory(writers.stream()
                .flatMap(writer -> writer.acknowledged().stream())
                .toList());
    }

    private void judge(AnnouncedLoss announced) throws Exception {
        var client = client(() -> admin.addresses(Demo.NAME));
        var missing = new ArrayList<Write>();
        for (Writer writer : writers) {
            missing.addAll(writer.lost(client));
        }
        missing.removeAll(lost);
        lost.addAll(missing);
        var history = history();
        demand(history.shared().isEmpty(), "two instances took writes on timelines " + history.shared());
        demand(history.late().isEmpty(), "taken after a successor had taken one: " + history.late());
        demand(missing.isEmpty() || !synchronous, "lost although commits wait: " + missing);
        for (WriteHistory.Loss loss : history.losses(missing)) {
            long said = announced
                    .of(loss.primary(), nanos -> nanos - loss.last() <= 0)
                    .orElse(0);
            teller.note(loss + ", announced " + said + " bytes");
            demand(loss.bytes() <= said, "more is lost than was announced");
        }
        teller.note("so far: " + history.writes().size() + " writes acknowledged, on " + history.timelines()
                + " timelines, " + lost.size() + " lost, none taken by two");
    }

    private static void demand(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
