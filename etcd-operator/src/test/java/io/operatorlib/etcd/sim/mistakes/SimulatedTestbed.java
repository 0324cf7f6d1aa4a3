package io.operatorlib.etcd.sim.mistakes;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.model.LogEntry;
import io.operatorlib.etcd.model.database.ModelDatabases;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.etcd.sim.mistakes.cases.Case;
import io.operatorlib.etcd.sim.mistakes.cases.Fate;
import io.operatorlib.etcd.sim.mistakes.cases.Phase;
import io.operatorlib.etcd.sim.mistakes.cases.PodPolicy;
import io.operatorlib.etcd.sim.mistakes.cases.Testbed;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The operator on the model of etcd. The invariants of {@link TestCluster} hold, too. */
final class SimulatedTestbed implements Testbed {
    /** The operator polls a cluster at rest every 15 s, and a kubelet delays a restart by up to five minutes. */
    private static final Patience PATIENCE = new Patience(
            Duration.ofSeconds(Integer.getInteger("operatorlib.mistakes.quiet", 16)),
            Duration.ofSeconds(30),
            Duration.ofMinutes(6));

    private final Sim sim;
    private final TestCluster cluster;
    private final EtcdModel model;
    private final KubeClient client;
    private final KubeClient reader;

    /** By resource, until one of its objects changes. */
    private final Map<String, List<JsonObject>> lists = new HashMap<>();

    private long filled;

    SimulatedTestbed(Sim sim, InstallManifestRbac role, Case played) {
        this.sim = sim;
        // each further controller costs time
        boolean snapshots = played.phase() == Phase.RESTORING || played.edit().fate() == Fate.NOT_RESTORED;
        cluster = (snapshots ? TestCluster.converting(sim, role).withJobs() : new TestCluster(sim, role));
        if (played.volumes() || played.edit().wrong().json().has("storage")) {
            cluster.withStorage();
        }
        model = cluster.model();
        var server = cluster.kubernetes().server();
        reader = new KubeClient(server.as(Caller.ADMIN));
        client = new KubeClient(sim.client(server.as(Caller.ADMIN)));
        server.observe(request -> {
            if (request.changed()) {
                lists.remove(request.resource());
            }
        });
        if (played.edit().fate() == Fate.POD_REFUSED) {
            PodPolicy.install(server);
            cluster.expectRefusedPods();
        }
        cluster.kubernetes().create(Json.parse("""
                {apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: default},
                 stringData: {username: root, password: secret}}""".formatted(ROOT_SECRET)));
        cluster.eventually(
                TestCluster.CONVERGED,
                "etcd clusters are served",
                () -> cluster.kubernetes().get(TestCluster.CLUSTERS).isPresent());
    }

    @Override
    public Patience patience() {
        return PATIENCE;
    }

    @Override
    public Duration elapsed() {
        return sim.elapsed();
    }

    @Override
    public void tick() {
        try {
            sim.pass(Duration.ofSeconds(1));
        } catch (SimulationFailure e) {
            throw model.violations().isEmpty()
                    ? e
                    : new AssertionError(model.violations().get(0), e);
        }
    }

    @Override
    public KubeClient client() {
        return client;
    }

    @Override
    public String namespace() {
        return "default";
    }

    @Override
    public List<JsonObject> list(KindRef kind) {
        return lists.computeIfAbsent(kind.plural(), _ -> {
            var objects = new ArrayList<JsonObject>();
            reader.list(ListQuery.all(kind).in(namespace()), objects::add);
            return objects;
        });
    }

    @Override
    public String store() {
        return "{type: S3, path: 'backups/etcd'}";
    }

    private Optional<EtcdProcess> process(JsonObject pod) {
        String address = Json.text(pod, "status", "podIP");
        return model.running(process -> process.address.equals(address)).stream()
                .findFirst();
    }

    private Optional<EtcdProcess> serving(JsonObject pod) {
        return process(pod)
                .filter(process -> model.canRead(process) && process.applied().votes(process.id()));
    }

    @Override
    public Optional<Answer> write(JsonObject pod, String key) {
        return serving(pod).map(process -> {
            model.databases().write(0, 0); // raises the alarm if a database exceeds its quota
            return new Answer(
                    Long.toHexString(process.dir.clusterId()),
                    !model.databases().hasAlarm()
                            && !model.corruption().hasAlarm()
                            && model.propose(process, new LogEntry.Put(key, "v")));
        });
    }

    @Override
    public Optional<Set<String>> keys(JsonObject pod) {
        return serving(pod).map(process -> process.applied().keys().keySet());
    }

    @Override
    public void fill(JsonObject pod, int mebibytes) {
        long before = model.databases().inUse();
        model.databases().write(mebibytes * ModelDatabases.MIB, 0);
        filled += model.databases().inUse() - before;
    }

    @Override
    public boolean free(JsonObject pod) {
        if (serving(pod).isEmpty()) {
            return false;
        }
        model.databases().delete(filled);
        model.databases().compactByItself();
        return true;
    }

    @Override
    public void damageLeader(List<JsonObject> pods) {
        model.running(process -> process.leads).get(0).dir.damage(1);
    }

    @Override
    public boolean isDamaged(JsonObject pod) {
        return process(pod).filter(process -> process.dir.damage() != 0).isPresent();
    }

    @Override
    public boolean setCorruptAlarm(JsonObject pod, boolean raised) {
        var member = serving(pod);
        if (member.isPresent() && raised) {
            model.corruption().raiseAlarm(member.get().id());
        } else if (member.isPresent()) {
            model.corruption().disarm();
        }
        return member.isPresent();
    }

    @Override
    public Runnable freeze(JsonObject pod) {
        var process = process(pod).orElseThrow();
        model.pause(process);
        return () -> model.resume(process);
    }
}
