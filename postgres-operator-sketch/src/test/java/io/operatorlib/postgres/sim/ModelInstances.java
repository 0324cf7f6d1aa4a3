package io.operatorlib.postgres.sim;

import com.google.common.collect.Sets;
import com.google.gson.JsonParser;
import io.operatorlib.postgres.Asking;
import io.operatorlib.postgres.InstanceState;
import io.operatorlib.postgres.Instances;
import io.operatorlib.postgres.instance.Identity;
import io.operatorlib.postgres.instance.Instance;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime.Exit;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime.Image;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime.ProbeResult;
import io.operatorlib.testing.cluster.kubelet.ModelContainers;
import io.operatorlib.testing.cluster.kubelet.ProbeAction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Runs the instances of the pods, the real ones, each on a server of the model; and the operator's way to them. */
final class ModelInstances {
    /** A call that is answered, by a process on the same machine. */
    private static final Duration ROUND_TRIP = Duration.ofMillis(3);

    /** The name of the cluster in the namespace {@code default} that runs on the given model. */
    static final String CLUSTER = "db";

    /** The agent in an image with this tag ignores its token. */
    static final String WITHOUT_TOKENS = "0.2.0";

    private final Sim sim;
    private final PostgresModel world;
    private final Map<String, Running> byAddress = new TreeMap<>();

    /** The models of the clusters that neighbours create. */
    private final Map<String, PostgresModel> otherWorlds = new TreeMap<>();

    private int started;

    /** Whether a network policy keeps the operator from the agents. */
    boolean unreachable;

    /** How long a signed question waits for an instance that does not answer. With zero, its port is closed. */
    Duration silence = Duration.ZERO;

    /** The instances for which a question has waited. */
    final Set<String> waitedFor = new TreeSet<>();

    ModelInstances(Sim sim, PostgresModel world) {
        this.sim = sim;
        this.world = world;
    }

    /** An instance that runs. */
    static final class Running implements ModelContainers.Program {
        private @Nullable Instance instance;
        private @Nullable ModelServer server;
        private @Nullable SimProcess life;
        private boolean done;
        private String token = "";

        /** From now on it answers like a stranger at its address, who has no token. */
        void dropToken() {
            token = "";
        }

        ModelServer server() {
            return Objects.requireNonNull(server);
        }

        SimProcess life() {
            return Objects.requireNonNull(life);
        }

        boolean alive() {
            return life != null && !life.crashed();
        }

        private boolean answers() {
            return alive() && server != null && !server.still && instance != null;
        }

        @Override
        public void terminate() {
            if (alive() && instance != null) {
                instance.stop();
            } else {
                kill();
            }
        }

        @Override
        public void kill() {
            life().crash();
        }

        @Override
        public ProbeResult probe(ProbeAction.Http action) {
            var agent = answers() ? instance : null;
            boolean well = agent != null && (action.path().equals("/live") ? agent.alive() : agent.ready());
            return new ProbeResult(well, action.path());
        }
    }

    /** The one that runs under that name. */
    Optional<Running> named(String name) {
        return byAddress.values().stream()
                .filter(running -> running.alive() && running.server != null && running.server.name.equals(name))
                .findFirst();
    }

    /** The container runtime for a kubelet of this cluster. */
    ModelContainers<ModelData> createRuntime(SimCluster cluster) {
        var programs = new ModelContainers.Programs<ModelData>() {
            @Override
            public Optional<Image> image(String name) {
                return name.contains("nonexistent")
                        ? Optional.empty()
                        : Optional.of(new Image("model/" + name, List.of("instance"), List.of()));
            }

            @Override
            public ModelContainers.Program start(ModelContainers.Start<ModelData> start) {
                return startInstance(cluster, start);
            }
        };
        return new ModelContainers<>(programs, ModelData::new, sim.scheduler());
    }

    private Running startInstance(SimCluster cluster, ModelContainers.Start<ModelData> start) {
        var me = Identity.read(start.container().environment());
        var running = new Running();
        if (!start.container().image().contains(WITHOUT_TOKENS)) {
            running.token = start.container().environment().getOrDefault("AGENT_TOKEN", "");
        }
        var data = start.folders().apply("/var/lib/postgresql");
        var account = Caller.serviceAccount(me.namespace(), me.cluster() + "-instance");
        running.life = sim.part(
                me.name() + "-" + ++started,
                () -> cluster.server().as(account),
                ports -> run(running, me, ports, data),
                request -> counts(cluster, request),
                () -> start.ended().accept(running.done ? 0 : Exit.SIGKILL));
        byAddress.put(start.sandbox().address(), running);
        return running;
    }

    private void run(Running running, Identity me, SimPorts ports, ModelData data) throws InterruptedException {
        var its = me.namespace().equals("default") && me.cluster().equals(CLUSTER)
                ? world
                : otherWorlds.computeIfAbsent(me.namespace() + "/" + me.cluster(), _ -> new PostgresModel(sim, true));
        var server = new ModelServer(me.name(), its, ports, data, running::alive);
        running.server = server;
        its.add(server);
        var instance = new Instance(me, ports.environment(), server);
        running.instance = instance;
        instance.run();
        running.done = true;
        sim.scheduler().fork(me.name() + "-done", running::kill);
    }

    /** Who holds the Lease says so again and again, which is no effect; nor is a question. */
    private static boolean counts(SimCluster cluster, ApiRequest request) {
        return request.path().contains("/leases/")
                && !holder(request.body())
                        .equals(cluster.get(request.path())
                                .map(lease -> holder(lease.toString()))
                                .orElse(""));
    }

    private static String holder(String lease) {
        var spec = JsonParser.parseString(lease).getAsJsonObject().getAsJsonObject("spec");
        return spec == null || !spec.has("holderIdentity")
                ? ""
                : spec.get("holderIdentity").getAsString();
    }

    /** The operator's way to the instances. An agent answers only with its own token. */
    Asking asking(SimPorts ports) {
        return (addresses, revision, token) -> {
            ports.scheduler().sleep(ROUND_TRIP);
            Instances found = ports.call("asks " + addresses.keySet(), () -> {
                var answers = new TreeMap<String, InstanceState>();
                addresses.forEach((name, address) -> Optional.ofNullable(byAddress.get(address))
                        .filter(running -> !unreachable && running.answers() && running.token.equals(token))
                        .map(running -> running.instance)
                        .flatMap(instance -> instance.state(revision))
                        .filter(state -> state.name().equals(name))
                        .ifPresent(state -> answers.put(name, state)));
                return new Instances(answers);
            });
            if (!silence.isZero() && found.answers().size() < addresses.size()) {
                waitedFor.addAll(
                        Sets.difference(addresses.keySet(), found.answers().keySet()));
                ports.scheduler().sleep(silence);
            }
            return found;
        };
    }
}
