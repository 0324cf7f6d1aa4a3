package io.operatorlib.etcd.internal.coreos;

import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.spec.UnsupportedLegacyFields;
import io.operatorlib.etcd.internal.coreos.conversion.BackupConversion;
import io.operatorlib.etcd.internal.coreos.conversion.ClusterConversion;
import io.operatorlib.etcd.internal.coreos.conversion.JsonTree;
import io.operatorlib.yaml.KubeYaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts manifests for the CoreOS operator into manifests for this one.
 *
 * @param manifests in YAML; empty if there is nothing to apply
 * @param notes what could not be converted or needs a decision, one line each
 */
public record ManifestImport(String manifests, List<String> notes) {
    private static final String THIRD_PARTY_RESOURCE = "etcd.coreos.com/v1beta1";
    private static final String V1BETA2 = EtcdCluster.GROUP + "/v1beta2";

    /** Reads manifests of all releases of the CoreOS operator: ThirdPartyResources, and both forms of v1beta2. */
    public static ManifestImport of(String yaml) {
        return of(ManifestYaml.read(yaml));
    }

    static ManifestImport of(List<Map<String, Object>> objects) {
        var manifests = new ArrayList<String>();
        var notes = new ArrayList<String>();
        objects.forEach(object -> add(object, manifests, notes));
        if (objects.isEmpty()) {
            notes.add("there are no manifests in the input");
        }
        return new ManifestImport(String.join("---\n", manifests), notes);
    }

    private static void add(Map<String, Object> object, List<String> manifests, List<String> notes) {
        String apiVersion = String.valueOf(object.get("apiVersion"));
        String kind = String.valueOf(object.get("kind"));
        var metadata = JsonTree.object(object, "metadata");
        String what = kind + " " + metadata.get("name");
        if (isCluster(object)) {
            var spec = stateDefaults(spec(object));
            manifests.add(KubeYaml.write(today("EtcdCluster", metadata, spec)));
            notes(spec).forEach(note -> notes.add(what + note));
        } else if (kind.equals("EtcdRestore")
                && apiVersion.equals(V1BETA2)
                && !JsonTree.object(object, "status").isEmpty()) {
            notes.add(
                    what + " is left out: the CoreOS operator has dealt with it, and it would replace the data again");
        } else if (apiVersion.equals(V1BETA2) && BackupConversion.KINDS.contains(kind)) {
            manifests.add(
                    KubeYaml.write(today(kind, metadata, JsonTree.object(BackupConversion.toHub(object), "spec"))));
            if (kind.equals("EtcdRestore")) {
                notes.add(
                        what
                                + " replaces the data of its cluster once you add the ID that its refusal prints: leave it out if that is done");
            }
        } else {
            notes.add(what + " (" + apiVersion + ") is left out: it is not a resource of the CoreOS etcd operator");
        }
    }

    /** Tells whether a manifest is that of a cluster, in any of these forms. */
    static boolean isCluster(Map<String, Object> object) {
        return (THIRD_PARTY_RESOURCE.equals(object.get("apiVersion")) && "Cluster".equals(object.get("kind")))
                || (V1BETA2.equals(object.get("apiVersion")) && "EtcdCluster".equals(object.get("kind")));
    }

    /** The spec of a cluster, converted to {@code v1}. */
    static Map<String, Object> spec(Map<String, Object> cluster) {
        var spec = JsonTree.object(cluster, "spec");
        if (spec.get("size") instanceof String size && size.strip().matches("[0-9]{1,9}")) {
            spec.put("size", Long.valueOf(size.strip())); // templates often put quotation marks around numbers
        }
        var read = new LinkedHashMap<>(cluster);
        read.put("spec", spec);
        return withPodSettings(JsonTree.object(ClusterConversion.toHub(read), "spec"));
    }

    /** Writes down what the CoreOS operator does by default, so that a reader of the manifest sees it. */
    private static Map<String, Object> stateDefaults(Map<String, Object> spec) {
        spec.remove(ClusterConversion.LEGACY_DEFAULTS);
        if (JsonTree.at(spec, "legacy", "TLS") == null) {
            JsonTree.put(spec, "Disabled", "tls", "clients");
        }
        if (JsonTree.at(spec, "storage") == null
                && JsonTree.at(spec, "legacy", "pod", "persistentVolumeClaimSpec") == null) {
            spec.put("storage", Map.of("emptyDir", Map.of()));
        }
        if (JsonTree.at(spec, "options", "autoCompactionRetention") == null) {
            JsonTree.put(spec, "periodic", "options", "autoCompactionMode");
            JsonTree.put(spec, "0", "options", "autoCompactionRetention");
        }
        return spec;
    }

    /** Moves labels and annotations of pods to their fields. The conversion leaves them where old objects have them stored. */
    private static Map<String, Object> withPodSettings(Map<String, Object> spec) {
        var legacy = JsonTree.object(spec, "legacy");
        var pod = JsonTree.object(legacy, "pod");
        for (String name : List.of("labels", "annotations")) {
            JsonTree.take(pod, name, Map.class, value -> JsonTree.put(spec, value, "pod", name));
        }
        legacy.remove("pod");
        JsonTree.put(legacy, pod.isEmpty() ? null : pod, "pod");
        spec.remove("legacy");
        JsonTree.put(spec, legacy.isEmpty() ? null : legacy, "legacy");
        return spec;
    }

    private static Map<String, Object> today(String kind, Map<String, Object> metadata, Map<String, Object> spec) {
        var today = new LinkedHashMap<String, Object>();
        today.put("apiVersion", EtcdCluster.GROUP + "/v1");
        today.put("kind", kind);
        today.put("metadata", written(metadata));
        today.put("spec", spec);
        return today;
    }

    /** The metadata that a user writes, without what the API server adds. */
    private static Map<String, Object> written(Map<String, Object> metadata) {
        var written = new LinkedHashMap<String, Object>();
        for (String name : List.of("name", "namespace", "labels", "annotations")) {
            if (metadata.get(name) != null) {
                written.put(name, metadata.get(name));
            }
        }
        return written;
    }

    /** What a user must know or decide about a converted spec. Each note continues a sentence that begins with the cluster. */
    static List<String> notes(Map<String, Object> spec) {
        var notes = new ArrayList<String>();
        if (!(spec.get("size") instanceof Long)) {
            notes.add(" has no size: set the number of members in spec.size");
        }
        String version = String.valueOf(spec.get("version"));
        if (!version.matches(SpecCheck.VERSION)) {
            notes.add(" asks for etcd " + version + ": spec.version " + SpecCheck.VERSION_ADVICE);
        } else {
            SpecCheck.unsafe(version, null).forEach(problem -> notes.add(": spec." + problem));
        }
        var legacy = JsonTree.object(spec, "legacy");
        List<String> unsupported = UnsupportedLegacyFields.unsupported(legacy);
        if (!unsupported.isEmpty()) {
            notes.add(": " + UnsupportedLegacyFields.advice(unsupported));
        }
        List<String> dropped = UnsupportedLegacyFields.dropped(legacy);
        if (!dropped.isEmpty()) {
            notes.add(": " + String.join(", ", dropped) + " have no effect with this operator");
        }
        return notes;
    }
}
