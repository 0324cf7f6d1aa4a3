package io.operatorlib.internal.engine.crds;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.TreeMap;

/** The schemas that one version of a CRD has had while this process ran, by the generation of the CRD. */
final class CrdHistory {
    /** A tool that replaces the CRD again and again must not fill the memory. Earlier generations count as missed. */
    private static final int MAX_GENERATIONS = 64;

    private final String version;
    private final TreeMap<Long, SpecSchema> generations = new TreeMap<>();
    private String uid = "";
    private String lastRead = "";
    private long first;

    CrdHistory(String version) {
        this.version = version;
    }

    synchronized void add(JsonObject crd) {
        long generation = Json.number(0, crd, "metadata", "generation");
        if (!Json.uid(crd).equals(uid)) {
            generations.clear();
            uid = Json.uid(crd);
            first = generation;
        }
        if (generations.containsKey(generation) && Json.resourceVersion(crd).equals(lastRead)) {
            return;
        }
        lastRead = Json.resourceVersion(crd);
        SpecSchema read = SpecSchema.of(crd, version);
        SpecSchema shared = since(0).stream().filter(read::equals).findFirst().orElse(read);
        generations.put(generation, shared);
        if (generations.size() > MAX_GENERATIONS) {
            generations.pollFirstEntry();
        }
    }

    /** The latest generation; 0 if the CRD has never been read. */
    synchronized long generation() {
        return generations.isEmpty() ? 0 : generations.lastKey();
    }

    /** The schemas of a generation and of the later ones. */
    synchronized List<SpecSchema> since(long generation) {
        return List.copyOf(generations.tailMap(generation).values());
    }

    /** Tells whether {@link #since} may lack a schema. */
    synchronized boolean hasGapSince(long generation) {
        long from = Math.max(first, generation);
        return generations.tailMap(from).size() <= generation() - from;
    }
}
