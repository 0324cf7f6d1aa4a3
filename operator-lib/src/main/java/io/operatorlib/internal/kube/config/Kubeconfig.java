package io.operatorlib.internal.kube.config;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One or more kubeconfig files, merged as kubectl merges them: of two clusters, users or contexts with the same name,
 * the one of the earlier file counts, as a whole; the current context comes from the first file that names one.
 */
final class Kubeconfig {
    private final Map<String, Fields> clusters = new LinkedHashMap<>();
    private final Map<String, Fields> users = new LinkedHashMap<>();
    private final Map<String, Fields> contexts = new LinkedHashMap<>();
    private String currentContext = "";
    private String source = "";

    private Kubeconfig() {}

    /**
     * Reads the files that exist.
     *
     * @throws IllegalStateException if a file cannot be used; the message names the field
     */
    static Kubeconfig read(List<Path> files) {
        var all = new Kubeconfig();
        for (Path file : files) {
            try {
                all.add(file, YamlReader.text(file));
            } catch (NoSuchFileException _) {
                // as kubectl: KUBECONFIG may name files that do not exist yet
            } catch (IOException e) {
                throw new IllegalStateException("the kubeconfig " + file + " cannot be read: " + e, e);
            } catch (IllegalArgumentException e) {
                throw new IllegalStateException("the kubeconfig " + file + " cannot be read: " + e.getMessage());
            }
        }
        return all;
    }

    private void add(Path file, String text) {
        source = source.isEmpty() ? file.toString() : source + ", " + file;
        JsonElement root = YamlReader.KUBECTL.first(text).orElse(null);
        if (root == null) {
            return;
        }
        Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file.toAbsolutePath());
        String place = "the kubeconfig " + file + " cannot be used: ";
        if (!(root instanceof JsonObject values)) {
            throw new IllegalStateException(place + "it is not a YAML object");
        }
        var config = new Fields(place, folder, YamlReader.plain(values));
        expect(config, "apiVersion", "v1");
        expect(config, "kind", "Config");
        merge(config, "clusters", "cluster", clusters);
        merge(config, "users", "user", users);
        merge(config, "contexts", "context", contexts);
        if (currentContext.isEmpty()) {
            currentContext = config.text("current-context");
        }
    }

    private static void expect(Fields config, String field, String value) {
        String found = config.text(field);
        if (!found.isEmpty() && !found.equals(value)) {
            throw config.refused(field, "has to be " + value + ", not " + found);
        }
    }

    private static void merge(Fields config, String list, String kind, Map<String, Fields> all) {
        var own = new LinkedHashMap<String, Fields>();
        for (Fields each : config.objects(list)) {
            String name = each.text("name");
            Fields content = each.object(kind).orElse(new Fields(each.place(), each.folder(), Map.of()));
            if (own.put(name, content) != null) {
                throw config.refused(list, "the name " + name + " occurs twice");
            }
        }
        own.forEach(all::putIfAbsent);
    }

    /** The files that were read; empty for none. */
    String source() {
        return source;
    }

    /** Tells whether a context is chosen. Without one, kubectl looks for a service account. */
    boolean chosen() {
        return !currentContext.isEmpty();
    }

    /** What there is to choose from. */
    List<String> contexts() {
        return List.copyOf(contexts.keySet());
    }

    /**
     * The cluster and the user of the current context.
     *
     * @throws IllegalStateException if they cannot be used; the message names the field
     */
    ClusterSettings current() {
        Fields context = contexts.get(currentContext);
        if (context == null) {
            throw new IllegalStateException(
                    "the kubeconfig " + source + " cannot be used: current-context: there is no " + "context "
                            + currentContext + " in " + contexts());
        }
        Fields cluster = clusters.get(context.text("cluster"));
        if (cluster == null) {
            throw context.refused("cluster", "there is no cluster " + context.text("cluster"));
        }
        String name = context.text("user");
        Fields user = users.get(name);
        if (user == null && !name.isEmpty()) {
            throw context.refused("user", "there is no user " + name);
        }
        return ClusterSettings.of(cluster, user == null ? new Fields("", cluster.folder(), Map.of()) : user);
    }
}
