package compatibility.gate;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Measure;
import io.operatorlib.Operator;
import io.operatorlib.Resource;
import io.operatorlib.Shard;
import io.operatorlib.crd.Crd;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdOperator;
import io.operatorlib.etcd.internal.backup.BackupGauges;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.reconcile.ClusterGauges;
import io.operatorlib.internal.engine.monitor.ResourceGauges;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.postgres.Asking;
import io.operatorlib.postgres.PostgresCluster;
import io.operatorlib.postgres.PostgresOperator;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics of operators that have worked, failed and led, as Prometheus shows them: one line each, and each label. */
final class Metrics {
    private static final Kind<Sample, Sample> SAMPLE =
            Kind.of("gate.operatorlib.io", "v1", "Sample", Sample.class, Sample.class);

    private static final Duration SOME_TIME = Duration.ofSeconds(10);
    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\w+) (\\w+)$");

    /** {@code le} is a part of each histogram. */
    private static final Pattern LABEL = Pattern.compile("(?!le=)\\b(\\w+)=\"");

    private static final String CLUSTER = """
            {'metadata': {'name': 'serving', 'namespace': 'default'}, 'spec': {'version': '3.6.5'},
             'status': {'phase': 'Running', 'certificateExpiry': '2030-01-01T00:00:00Z',
                        'database': {'sizeBytes': 1, 'sizeInUseBytes': 1, 'quotaBytes': 1}}}
            """;
    private static final String BACKUP = """
            {'metadata': {'name': 'hourly', 'namespace': 'default'}, 'spec': {'schedule': {'cron': '0 * * * *', 'continuous': true}},
             'status': {'phase': 'Waiting', 'cron': '0 * * * *', 'lastVerified': '2030-01-01T00:00:00Z',
                        'encryption': {'neededKeys': [], 'missingKeys': []},
                        'continuous': {'lagSeconds': 0, 'periods': [
                            {'from': '2030-01-01T00:00:00Z', 'until': '2030-01-02T00:00:00Z', 'fromRevision': 1, 'toRevision': 2}]},
                        'snapshot': {'key': 'a', 'sizeBytes': 1, 'takenAt': '2030-01-01T00:00:00Z', 'verified': true}}}
            """;

    private Metrics() {}

    record Sample() {}

    static SortedSet<String> ofOperators() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (Sim sim = Sim.seeded(1)) {
            SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.operator(ports -> {
                var measured = ports.environment().meterRegistry(registry);
                EtcdOperator.ofClusters(Unavailable.of(Etcd.class))
                        .leaderElection(LeaderElection.lease("gate"))
                        .start(measured);
                PostgresOperator.create(Unavailable.of(Asking.class))
                        .shard(Shard.named("gate").withLabels("!shard"))
                        .start(measured);
                Operator.named("failing")
                        .crd(Crd.hub(SAMPLE))
                        .controller(Controller.of(SAMPLE).reconcile(_ -> {
                            throw new IllegalStateException("so that there are failures to count");
                        }))
                        .start(measured);
            });
            sim.pass(SOME_TIME);
            cluster.create(manifest(ClusterSpec.KIND, "'size': 3, 'version': '3.6.5'"));
            cluster.create(manifest(PostgresCluster.KIND, "'instances': 2"));
            cluster.create(manifest(SAMPLE, ""));
            sim.pass(SOME_TIME);
            show(registry, ClusterSpec.KIND, ClusterGauges::of, CLUSTER);
            show(registry, BackupSpec.KIND, BackupGauges::of, BACKUP);
            return lines(registry.scrape());
        }
    }

    /** Registers the gauges of a status that the simulation does not reach, because it has no etcd. */
    private static <S, T> void show(
            MeterRegistry registry, Kind<S, T> kind, Function<Resource<S, T>, List<Measure>> gauges, String json) {
        JsonObject object = JsonParser.parseString(json).getAsJsonObject();
        new ResourceGauges<>(gauges, registry).show(Codec.SHARED.resource(kind, object));
    }

    private static JsonObject manifest(Kind<?, ?> kind, String spec) {
        return JsonParser.parseString("{'apiVersion': '" + kind.apiVersion() + "', 'kind': '" + kind.kind()
                        + "', 'metadata': {'name': 'sample', 'namespace': 'default'}, 'spec': {" + spec + "}}")
                .getAsJsonObject();
    }

    private static SortedSet<String> lines(String scraped) {
        SortedSet<String> lines = new TreeSet<>();
        Matcher types = TYPE.matcher(scraped);
        while (types.find()) {
            String name = types.group(1);
            lines.add("metric " + name + " " + types.group(2));
            scraped.lines()
                    .filter(line -> line.matches(name + "(_bucket|_sum|_count)?\\{.*"))
                    .forEach(line -> {
                        Matcher labels = LABEL.matcher(line.substring(0, line.lastIndexOf('}')));
                        while (labels.find()) {
                            lines.add("metric " + name + " by " + labels.group(1));
                        }
                    });
        }
        return lines;
    }
}
