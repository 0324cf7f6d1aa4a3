package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The model's rules for claims that a Job or an action fills. {@link Contents} knows which of its claims have data. Any other claim has
 * data if its Job has succeeded since the claim exists.
 */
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
            if (now.program.tracksContentsOf(part.feature())) {
                checkContents(name, part);
            }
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

    private void checkContents(String name, Part part) {
        site.require(findClaims(name).noneMatch(now.contents::isOverwritten), "an import over existing data", name);
        if (!site.isAlive()) {
            onJobLost(name);
        } else if (now.wants(part) && site.reports(name)) {
            site.require(isFilled(name, part), "ready on an empty volume", name);
            findClaims(name).filter(claim -> !site.isObsolete(claim, part)).forEach(now.contents::onReport);
        }
    }

    /** The user has deleted the Job of a part, or the Job's owner. */
    void onJobLost(String name) {
        if (now.parts().get(name).feature() != Feature.INITIALIZED) {
            findClaims(name).forEach(now.contents::onJobLost);
        }
    }

    void onVolumeLost(String name) {
        partsWithData.remove(name);
    }

    /** Tells whether the claim of the present spec has data. */
    boolean isFilled(String name, Part part) {
        return findClaims(name).anyMatch(claim -> !site.isObsolete(claim, part) && hasData(claim, part));
    }

    void onRestore(Map<String, String> uids) {
        now.parts().keySet().forEach(this::onJobLost);
        now.contents.onRestore(uids);
        Map.copyOf(runsBefore).forEach((uid, runs) -> runsBefore.put(uids.getOrDefault(uid, uid), runs));
    }

    private Stream<Item> findClaims(String name) {
        return site.find(name, "persistentvolumeclaims").filter(claim -> !claim.deleting());
    }

    private boolean hasData(Item claim, Part part) {
        if (now.program.tracksContentsOf(part.feature())) {
            return now.contents.hasData(claim);
        }
        String version = claim.path().substring(claim.path().lastIndexOf('-') + 1);
        return site.inputs(claim.part()).stream()
                .skip(runsBefore.get(claim.uid()))
                .anyMatch(run -> run.startsWith(Situation.SUCCEEDED)
                        && (part.feature() == Feature.FILLED || run.endsWith(":" + version)));
    }
}
