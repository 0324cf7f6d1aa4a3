package io.operatorlib.enginetests.programs;

import io.operatorlib.enginetests.programs.Program.Feature;
import io.operatorlib.enginetests.programs.Program.Part;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The model's rules for claims that a Job fills. A claim has data if its Job has succeeded since the claim exists. */
final class Volumes {
    private final Situation now;
    private final Site site;
    /** By the UID of a claim: the number of runs that its part had before it. */
    private final Map<String, Integer> runsBefore = new HashMap<>();

    private final Map<String, Integer> runsAtLastLook = new HashMap<>();
    private final Set<String> partsWithData = new HashSet<>();

    Volumes(Situation now, Site site) {
        this.now = now;
        this.site = site;
    }

    void check() {
        now.parts().forEach((name, part) -> {
            if (!part.feature().fillsClaim()) {
                return;
            }
            int runs = site.inputs(name).size();
            findClaims(name)
                    .forEach(claim ->
                            runsBefore.putIfAbsent(claim.uid(), Math.min(runs, runsAtLastLook.getOrDefault(name, 0))));
            runsAtLastLook.put(name, runs);
            if (!site.isAlive() || site.mayBePruned(part)) {
                partsWithData.remove(name);
            } else if (findClaims(name).anyMatch(claim -> hasData(claim, part))) {
                partsWithData.add(name);
            } else {
                site.require(!partsWithData.contains(name), "the last claim with data is lost", name);
            }
        });
    }

    /** Tells whether the claim of the present spec has data. */
    boolean isFilled(String name, Part part) {
        return findClaims(name).anyMatch(claim -> !site.isObsolete(claim, part) && hasData(claim, part));
    }

    void onRestore(Map<String, String> uids) {
        Map.copyOf(runsBefore).forEach((uid, runs) -> runsBefore.put(uids.getOrDefault(uid, uid), runs));
    }

    private Stream<Item> findClaims(String name) {
        return site.find(name, "persistentvolumeclaims").filter(claim -> !claim.deleting());
    }

    private boolean hasData(Item claim, Part part) {
        String version = claim.path().substring(claim.path().lastIndexOf('-') + 1);
        return site.inputs(claim.part()).stream()
                .skip(runsBefore.get(claim.uid()))
                .anyMatch(run -> run.startsWith(Situation.SUCCEEDED)
                        && (part.feature() == Feature.FILLED || run.endsWith(":" + version)));
    }
}
