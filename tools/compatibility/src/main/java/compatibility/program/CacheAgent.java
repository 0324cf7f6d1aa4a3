package compatibility.program;

import io.operatorlib.Ports;
import io.operatorlib.ResourceKey;
import io.operatorlib.agent.Agent;
import io.operatorlib.agent.Notice;
import io.operatorlib.leader.ConnectionGate;
import io.operatorlib.leader.Elector;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.Leadership;
import io.operatorlib.leader.Office;
import io.operatorlib.spi.Scheduler;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Runs beside a cache's server in its pod, and lets clients reach the server only while it is the primary. */
final class CacheAgent implements Agent {
    /** What the operator tells the agents of a cache. */
    record Settings(long revision, String primary) {}

    /** What an agent answers. */
    record State(boolean primary, long revision) {}

    /** The answers of a cache's agents, by their names. */
    record Members(SortedMap<String, State> states) {
        String primary() {
            return states.entrySet().stream()
                    .filter(member -> member.getValue().primary())
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse("");
        }
    }

    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Duration TICK = Duration.ofMillis(500);

    private final String name;
    private final Scheduler.Gate wake;
    private final Notice<Settings> settings;
    private final Office office;
    private final Elector elector;
    private final ConnectionGate gate;
    private volatile boolean ending;

    /**
     * An agent.
     *
     * @param notice the ConfigMap with the settings
     * @param listen where clients connect
     * @param server where they are forwarded to
     */
    CacheAgent(String name, Ports ports, ResourceKey notice, SocketAddress listen, SocketAddress server) {
        this.name = name;
        this.wake = ports.scheduler().gate();
        this.settings = Notice.follow(ports, notice, Settings.class, Settings::revision, wake::open);
        this.office = new Office(ports.scheduler(), wake::open);
        this.gate = ConnectionGate.at(listen, server, ports.scheduler());
        this.elector = Elector.start(
                LeaderElection.lease(notice.name())
                        .in(notice.namespace())
                        .lasting(LEASE)
                        .retryEvery(Duration.ofSeconds(1))
                        .as(name),
                ports,
                office,
                this::chosen);
    }

    SocketAddress address() {
        return gate.address();
    }

    private boolean chosen() {
        return !ending
                && settings.latest().filter(told -> told.primary().equals(name)).isPresent();
    }

    @Override
    public void run() throws InterruptedException {
        boolean known = false;
        while (!ending || office.leadership().isPresent()) {
            long ticket = wake.ticket();
            if (chosen() != known) {
                known = !known;
                elector.reconsider();
            }
            Optional<Leadership> term = office.leadership();
            if (term.isEmpty()) {
                gate.shut();
                office.leave();
            } else if (office.taken().isEmpty() && office.take(term.get())) {
                gate.admitWhile(term.get()::leads);
            }
            wake.await(ticket, TICK);
        }
        gate.close();
        office.leave();
        elector.stop(LEASE);
    }

    @Override
    public void end() {
        ending = true;
        wake.open();
    }

    @Override
    public Optional<?> state(long revision) {
        settings.expect(revision);
        return settings.latest().map(told -> new State(office.taken().isPresent(), told.revision()));
    }

    @Override
    public boolean ready() {
        return gate.admits();
    }

    @Override
    public boolean live() {
        return elector.healthy();
    }
}
