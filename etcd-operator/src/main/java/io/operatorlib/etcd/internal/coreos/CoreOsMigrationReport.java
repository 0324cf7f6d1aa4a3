package io.operatorlib.etcd.internal.coreos;

import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.coreos.conversion.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lists the running clusters of the CoreOS operator, and the steps that migrate each by a snapshot. It reads the manifests
 * of the clusters, of their pods, and of the Endpoints with that operator's leader lock, and changes nothing.
 */
public final class CoreOsMigrationReport {
    private final List<Map<String, Object>> objects;
    private final List<String> lines = new ArrayList<>();

    private CoreOsMigrationReport(List<Map<String, Object>> objects) {
        this.objects = objects;
    }

    /** The report as text. */
    public static String of(String yaml) {
        return of(ManifestYaml.read(yaml));
    }

    static String of(List<Map<String, Object>> objects) {
        var report = new CoreOsMigrationReport(objects);
        report.write();
        return String.join("\n", report.lines) + "\n";
    }

    private void write() {
        Map<String, List<CoreOsPod>> pods = new TreeMap<>();
        objects.stream()
                .flatMap(object -> CoreOsPod.of(object).stream())
                .forEach(pod -> pods.computeIfAbsent(pod.namespace() + "/" + pod.cluster(), _ -> new ArrayList<>())
                        .add(pod));
        Map<String, Map<String, Object>> clusters = new TreeMap<>();
        objects.stream().filter(ManifestImport::isCluster).forEach(object -> clusters.put(key(object), object));
        clusters.forEach((key, cluster) -> {
            List<CoreOsPod> members = pods.remove(key);
            if (members == null) {
                lines.add(key + ": has no pods of the CoreOS operator; etcd-operator import converts its manifest");
            } else {
                cluster(key, cluster, members);
            }
        });
        pods.forEach((key, members) -> {
            lines.add(key + ": " + members.size()
                    + " pods of the CoreOS operator, and no EtcdCluster among the manifests");
            members.forEach(pod -> lines.add("  " + pod.line()));
        });
        if (lines.isEmpty()) {
            lines.add("no EtcdCluster and no pod of the CoreOS operator among the manifests");
        }
    }

    private static String key(Map<String, Object> object) {
        return JsonTree.text(object, "metadata", "namespace").orElse("default") + "/"
                + JsonTree.text(object, "metadata", "name").orElse("");
    }

    private void cluster(String key, Map<String, Object> cluster, List<CoreOsPod> members) {
        lines.add(key + ": " + members.size() + " pods of the CoreOS operator");
        members.forEach(pod -> lines.add("  " + pod.line()));
        List<String> obstacles = obstacles(key, cluster, members);
        if (!obstacles.isEmpty()) {
            lines.add("  obstacles to a migration:");
            obstacles.forEach(obstacle -> lines.add("  - " + obstacle));
        }
        String name = key.substring(key.indexOf('/') + 1);
        lines.add("  to migrate it:");
        lines.add("  1. stop the CoreOS operator, and all clients that write");
        lines.add("  2. take a snapshot with etcdctl snapshot save, and copy it to an object store or a volume");
        lines.add("  3. convert the manifest with etcd-operator import, rename it, set spec.restoreFrom, and apply it");
        lines.add("  4. point the clients from " + name + "-client to the new Service, and delete " + name);
    }

    private List<String> obstacles(String key, Map<String, Object> cluster, List<CoreOsPod> members) {
        var obstacles = new ArrayList<String>();
        String namespace = key.substring(0, key.indexOf('/'));
        objects.stream()
                .filter(object -> "Endpoints".equals(object.get("kind"))
                        && key(object).equals(namespace + "/" + CoreOsOperator.NAME))
                .flatMap(object -> JsonTree.text(object, "metadata", "annotations", CoreOsOperator.LOCK).stream())
                .map(lock -> new CoreOsOperator(namespace, lock))
                .filter(old -> old.until().isPresent())
                .forEach(old -> obstacles.add(old.advice()));
        long ready = members.stream().filter(CoreOsPod::ready).count();
        if (ready < Quorum.of(members.size())) {
            obstacles.add("only " + ready + " of " + members.size() + " members are ready, which is no quorum:"
                    + " a snapshot may lack the latest writes");
        }
        var spec = ManifestImport.spec(cluster);
        ManifestImport.notes(spec).forEach(note -> obstacles.add("its manifest" + note));
        RestoreSource.versionProblem(String.valueOf(spec.get("version")))
                .ifPresent(problem -> obstacles.add("for the new cluster, " + problem));
        return obstacles;
    }
}
