package io.operatorlib.etcd.internal.coreos;

import io.operatorlib.yaml.KubeYaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The objects in manifests, without the members that are null: the CoreOS operator took those for absent. */
final class ManifestYaml {
    private ManifestYaml() {}

    static List<Map<String, Object>> read(String text) {
        return KubeYaml.read(text).stream().map(ManifestYaml::tree).toList();
    }

    static List<Map<String, Object>> read(byte[] file) {
        return KubeYaml.read(file).stream().map(ManifestYaml::tree).toList();
    }

    private static Map<String, Object> tree(Map<?, ?> from) {
        var tree = new LinkedHashMap<String, Object>();
        from.forEach((name, value) -> {
            if (value != null) {
                tree.put(String.valueOf(name), value(value));
            }
        });
        return tree;
    }

    private static Object value(Object from) {
        if (from instanceof Map<?, ?> map) {
            return tree(map);
        }
        return from instanceof List<?> list
                ? list.stream().map(ManifestYaml::value).toList()
                : from;
    }
}
