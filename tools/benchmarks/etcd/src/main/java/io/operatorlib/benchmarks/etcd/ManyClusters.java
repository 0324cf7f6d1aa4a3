package io.operatorlib.benchmarks.etcd;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Measures the operator's process, installed by its manifest, with many clusters of three members. {@link EtcdStandIns} answer
 * for the members.
 */
public final class ManyClusters {
    private static final String ACCOUNT = "system:serviceaccount:etcd-operator:etcd-operator";
    private static final KindRef CLUSTERS =
            new KindRef("etcd.database.coreos.com", "v1", "EtcdCluster", "etcdclusters", true);
    private static final KindRef BACKUPS =
            new KindRef("etcd.database.coreos.com", "v1", "EtcdBackup", "etcdbackups", true);
    private static final int UNRELATED = Integer.getInteger("unrelated", 0);
    private static final int UNRELATED_BYTES = 10_000;
    private static final int AT_ONCE = 10;
    private static final int BACKUPS_OF_EACH = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** Three polls of each cluster. */
    private static final Duration REST = Duration.ofSeconds(45);

    private final EtcdAdmin admin;
    private final EtcdStandIns etcd;
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong writes = new AtomicLong();

    private ManyClusters(LocalCluster cluster, EtcdStandIns etcd) {
        this.admin = new EtcdAdmin(cluster.admin());
        this.etcd = etcd;
        cluster.server().observe(request -> {
            if (request.caller().equals(ACCOUNT) && !request.resource().equals("leases")) {
                (request.mutating() ? writes : requests).incrementAndGet();
            }
        });
    }

    /**
     * Prints one column of figures.
     *
     * @param args the number of clusters, the install manifest, the operator's class path, and the options of its JVM
     */
    public static void main(String[] args) throws Exception {
        String[] options = List.of(args).subList(3, args.length).toArray(String[]::new);
        var images = ImageCatalog.of(
                LocalImage.java("*/etcd-operator:*", args[2], LocalPrograms.OPERATOR, options),
                LocalImage.simulated("*/etcd:*"));
        Path folder = Files.createTempDirectory("operator-lib-");
        try (var etcd = new EtcdStandIns();
                var cluster = LocalCluster.start(LocalClusterOptions.in(folder).images(images))) {
            new ManyClusters(cluster, etcd).run(Integer.parseInt(args[0]), Files.readString(Path.of(args[1])));
        } finally {
            Folders.delete(folder);
        }
    }

    private void run(int clusters, String manifest) throws IOException, InterruptedException {
        createUnrelated();
        admin.apply(manifest.replace("replicas: 2", "replicas: 1"));
        await("the operator is ready", admin::operatorReady);
        ProcessHandle operator = ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .findFirst()
                .orElseThrow();
        System.out.println(clusters + " clusters, " + UNRELATED + " unrelated Secrets and ConfigMaps");

        Duration before = cpu(operator);
        for (int i = 1; i <= clusters; i++) {
            admin.apply(EtcdAdmin.plainCluster("c" + (i - 1), 3, EtcdStandIns.VERSION));
            int created = i;
            if (i % AT_ONCE == 0 || i == clusters) {
                await("the clusters are ready", () -> {
                    admin.client().list(ListQuery.all(BuiltInKinds.of(V1Pod.class)), etcd::serve);
                    return count(CLUSTERS, "True") == created;
                });
            }
        }
        print("CPU s to create them", cpu(operator).minus(before).toMillis() / 1e3);
        Thread.sleep(SETTLING.toMillis());
        rest(operator);
        if (count(CLUSTERS, "True") != clusters) {
            throw new IllegalStateException("not all clusters have stayed ready");
        }

        before = cpu(operator);
        for (int i = 0; i < BACKUPS_OF_EACH * clusters; i++) {
            admin.apply("{apiVersion: " + BACKUPS.apiVersion() + ", kind: EtcdBackup, metadata: {name: b" + i
                    + "}, spec: {cluster: c" + i % clusters + ", schedule: {cron: '0 0 1 1 *', suspend: true},"
                    + " store: {type: S3, path: backups/b" + i + ", secret: s3}}}");
        }
        await("all backups have a status", () -> count(BACKUPS, "") == (long) BACKUPS_OF_EACH * clusters);
        Thread.sleep(SETTLING.toMillis());
        print(
                "CPU s to add three backup schedules to each",
                cpu(operator).minus(before).toMillis() / 1e3);
        print("peak resident MiB", status(operator, "VmHWM:") / 1024.0);
    }

    private void createUnrelated() {
        var random = new Random(1); // content that a cache cannot compress away
        var content = new byte[UNRELATED_BYTES];
        for (int i = 0; i < UNRELATED; i++) {
            random.nextBytes(content);
            var kind = BuiltInKinds.of(i % 2 == 0 ? V1Secret.class : V1ConfigMap.class);
            String data = Base64.getEncoder().encodeToString(content);
            String object = "{\"metadata\":{\"name\":\"other-" + i + "\"},\"data\":{\"content\":\"" + data + "\"}}";
            admin.client().create(kind, "default", Json.parse(object), "other");
        }
    }

    private void rest(ProcessHandle operator) throws IOException, InterruptedException {
        Duration before = cpu(operator);
        long asked = etcd.requests();
        requests.set(0);
        writes.set(0);
        long began = System.nanoTime();
        long threads = 0;
        while (System.nanoTime() - began < REST.toNanos()) {
            Thread.sleep(LOOK.toMillis());
            threads = Math.max(threads, status(operator, "Threads:"));
        }
        double minutes = (System.nanoTime() - began) / 60e9;
        print("at rest: most threads", (double) threads);
        print("at rest: millicores", cpu(operator).minus(before).toMillis() / (60 * minutes));
        print("at rest: resident MiB", status(operator, "VmRSS:") / 1024.0);
        print("at rest: requests to etcd a minute", (etcd.requests() - asked) / minutes);
        print("at rest: reads of the API server a minute, without the Lease", requests.get() / minutes);
        print("at rest: writes a minute, without the Lease", writes.get() / minutes);
    }

    /** The resources whose condition Ready begins with this status. */
    private long count(KindRef kind, String status) {
        var found = new AtomicLong();
        admin.client()
                .list(
                        ListQuery.all(kind),
                        resource -> EtcdAdmin.readiness(resource)
                                .filter(ready -> Json.text(ready, "status").startsWith(status))
                                .ifPresent(_ -> found.incrementAndGet()));
        return found.get();
    }

    private void await(String what, BooleanSupplier reached) throws InterruptedException {
        long began = System.nanoTime();
        while (!reached.getAsBoolean()) {
            if (System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new IllegalStateException("not within " + PATIENCE + ": " + what + "; " + admin.cluster("c0"));
            }
            Thread.sleep(LOOK.toMillis());
        }
    }

    private static void print(String what, double value) {
        System.out.printf(Locale.ROOT, "  %8.1f  %s%n", value, what);
    }

    private static Duration cpu(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow(() -> new IllegalStateException("the operator has ended"));
    }

    private static long status(ProcessHandle process, String name) throws IOException {
        return Files.readAllLines(Path.of("/proc", String.valueOf(process.pid()), "status")).stream()
                .filter(line -> line.startsWith(name))
                .map(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }
}
