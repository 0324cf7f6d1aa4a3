package io.operatorlib.etcd.internal.coreos;

import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.legacy.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reports what a migration of running clusters from the CoreOS operator would take. It reads the manifests of the clusters,
 * of their pods and Services, and of the Endpoints with that operator's leader lock, and changes nothing.
 */
public final class CoreOsMigrationReport {
    private static final Pattern LEARNERS = Pattern.compile(SpecCheck.VERSION);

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
        var takeover = new CoreOsMigrationReport(objects);
        takeover.write();
        return String.join("\n", takeover.lines) + "\n";
    }

    private void write() {
        Map<String, List<CoreOsPod>> pods = new TreeMap<>();
        objects.stream()
                .flatMap(object -> CoreOsPod.of(object).stream())
                .forEach(pod -> pods.computeIfAbsent(pod.namespace() + "/" + pod.cluster(), key -> new ArrayList<>())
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
        return Trees.text(object, "metadata", "namespace").orElse("default") + "/"
                + Trees.text(object, "metadata", "name").orElse("");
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
        lines.add("  a migration would");
        lines.add("  - store the cluster's ID, and that it has formed, in the ConfigMap "
                + BootstrapRecord.configMapName(name));
        services(key)
                .forEach(service -> lines.add("  - change the Service " + service
                        + " to select the new members; it keeps its name and address"));
        lines.add("  - create a PodDisruptionBudget " + name);
        members.forEach(pod -> lines.add("  - add a member, wait until it has caught up and can vote, then remove "
                + pod.name() + " from the member list and delete its pod"));
        lines.add(
                "  this release does none of this: it cannot migrate a running cluster. To migrate now, create a new cluster"
                        + " from a snapshot");
    }

    private Stream<String> services(String key) {
        return objects.stream()
                .filter(object -> "Service".equals(object.get("kind")))
                .map(CoreOsMigrationReport::key)
                .filter(service -> service.equals(key) || service.equals(key + "-client"))
                .map(service -> service.substring(service.indexOf('/') + 1))
                .sorted();
    }

    private List<String> obstacles(String key, Map<String, Object> cluster, List<CoreOsPod> members) {
        var obstacles = new ArrayList<String>();
        String namespace = key.substring(0, key.indexOf('/'));
        objects.stream()
                .filter(object -> "Endpoints".equals(object.get("kind"))
                        && key(object).equals(namespace + "/" + CoreOsOperator.NAME))
                .flatMap(object -> Trees.text(object, "metadata", "annotations", CoreOsOperator.LOCK).stream())
                .map(lock -> new CoreOsOperator(namespace, lock))
                .filter(old -> old.until().isPresent())
                .forEach(old -> obstacles.add(old.advice()));
        long ready = members.stream().filter(CoreOsPod::ready).count();
        if (ready < Quorum.of(members.size())) {
            obstacles.add("only " + ready + " of " + members.size() + " members are ready, which is no quorum");
        }
        members.stream()
                .flatMap(pod -> Stream.of(pod.version().orElse("of an unknown version")))
                .distinct()
                .filter(version -> !LEARNERS.matcher(version).matches())
                .forEach(
                        version -> obstacles.add(
                                "members run etcd " + version
                                        + ", but new members are added as learners, which etcd has since 3.4: upgrade it with the CoreOS operator first"));
        ManifestImport.notes(ManifestImport.spec(cluster)).forEach(note -> obstacles.add("its manifest" + note));
        return obstacles;
    }
}
