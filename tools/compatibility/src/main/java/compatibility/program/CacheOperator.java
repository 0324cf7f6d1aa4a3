package compatibility.program;

import compatibility.program.CacheAgent.Members;
import compatibility.program.CacheAgent.State;
import compatibility.program.CacheReconciler.Defaults;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.FactSource;
import io.operatorlib.Measure;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.agent.Agents;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.leader.FencingPolicy;
import io.operatorlib.leader.LeaderElection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** The operator's wiring. */
public final class CacheOperator {
    static final int AGENT_PORT = 8008;
    static final String DEFAULTS_LABEL = "example.com/cache-defaults";

    static final LeaderElection ELECTION = LeaderElection.lease("cache-operator")
            .in("default")
            .lasting(Duration.ofSeconds(20))
            .retryEvery(Duration.ofSeconds(3));

    private CacheOperator() {}

    static Operator operator(Dns dns, FactSource<Cache.Spec, Cache.Status, Members> members) {
        return Operator.named("cache-operator")
                .crd(Cache.DEFINITION)
                .crds(CrdPolicy.APPLY)
                .conversions(ConversionServer.behindService("cache-operator").converting(Cache.CONVERSION))
                .http(8081)
                .controller(controller(dns, members));
    }

    static Controller<Cache.Spec, Cache.Status> controller(
            Dns dns, FactSource<Cache.Spec, Cache.Status, Members> members) {
        var defaults = Selection.of(V1ConfigMap.class)
                .labelled(DEFAULTS_LABEL, "true")
                .where("metadata.name", "cache-defaults")
                .as(Defaults.class, CacheOperator::defaults);
        return Controller.of(Cache.KIND)
                .owns(V1ConfigMap.class)
                .owns(V1Service.class)
                .owns(V1PersistentVolumeClaim.class)
                .owns(V1RoleBinding.class)
                .watches(defaults, (cache, found) -> true)
                .observe(
                        Dns.Published.class,
                        Duration.ofSeconds(30),
                        seen -> new Dns.Published(dns.hosts(CacheReconciler.target(seen))))
                .observe(Members.class, seen -> Duration.ofSeconds(seen.deleting() ? 60 : 10), members)
                .finalizer(CacheReconciler.FINALIZER)
                .performs(Dns.Change.class, new Dns.Changes(dns))
                .measure(CacheOperator::measures)
                .workers(2)
                .deadline(Duration.ofSeconds(30))
                .reconcile(new CacheReconciler());
    }

    private static Defaults defaults(V1ConfigMap map) {
        return new Defaults(Long.parseLong(Objects.requireNonNull(map.getData()).get("time-to-live")));
    }

    private static List<Measure> measures(Resource<Cache.Spec, Cache.Status> cache) {
        var status = cache.status();
        return List.of(
                Measure.of("cache.replicas", cache.spec().replicas())
                        .tag("storage", cache.spec().storage()),
                Measure.of("cache.has.primary", status != null && status.primary() != null));
    }

    /** Asks the agents of a cache's pods. */
    static Members members(Agents agents, Observed<Cache.Spec, Cache.Status> seen) throws InterruptedException {
        var addresses = new TreeMap<String, String>();
        for (int i = 0; i < seen.spec().replicas(); i++) {
            String pod = seen.meta().name() + "-" + i;
            addresses.put(pod, pod + "." + CacheReconciler.target(seen) + ".svc");
        }
        return new Members(agents.ask(addresses, seen.meta().generation(), State.class));
    }

    /** Without an argument it operates; with {@code definitions} or {@code roles} it prints these. */
    public static void main(String[] arguments) {
        var agents = new Agents(AGENT_PORT);
        var dns = new HostsFolder(Path.of(System.getProperty("hosts", "/etc/hosts.d")));
        operator(dns, seen -> members(agents, seen)).leaderElection(ELECTION).run(arguments);
    }

    /** What an administrator applies before the operator is installed. */
    static String manifests(Operator operator) {
        String fence = FencingPolicy.of(ELECTION, "default:cache-operator")
                .fencing("example.com", "caches", "caches/status")
                .manifest();
        return String.join("---\n", operator.definitions(), operator.roles(), fence);
    }
}
