package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What each volume of a run contains. It follows the pods and the actions that write, and reads no record or mark of the library.
 *
 * <p><b>Flow.</b> A new claim is empty. A Job's pod writes to the first claim that it meets, and leaves data there if it succeeds. An
 * action writes at once. The data stays with the claim, also through a restore. Work that begins on data overwrites that data.
 */
final class Contents {
    private enum Data {
        /** The work has succeeded, and the operator may not have seen that yet. */
        WRITTEN,
        /** The user has removed the Job in that state, so the manual allows another run. */
        INTERRUPTED,
        /** The operator has reported the work as done. */
        REPORTED
    }

    private final Situation now;
    /** By the UID of a claim. An empty volume has no entry. */
    private final Map<String, Data> data = new HashMap<>();
    /** The UIDs of claims. */
    private final Set<String> overwritten = new HashSet<>();

    private final Map<String, String> claimsOfPods = new HashMap<>();
    private final Set<String> succeededPods = new HashSet<>();
    private List<Item> claims = List.of();

    Contents(Situation now) {
        this.now = now;
    }

    /** Takes a listing with all pods and claims. */
    void update(List<Item> objects) {
        claims = objects.stream()
                .filter(item -> item.is("persistentvolumeclaims") && !item.deleting())
                .toList();
        objects.stream()
                .filter(item -> item.is("pods") && item.at("spec.restartPolicy").equals("Never"))
                .filter(pod -> !succeededPods.contains(pod.uid()))
                .forEach(this::followPod);
    }

    private void followPod(Item pod) {
        if (!claimsOfPods.containsKey(pod.uid())) {
            String image = pod.at("spec.containers.image");
            findClaim(pod.site(), pod.part(), image.substring(image.indexOf(':') + 1))
                    .ifPresent(claim -> {
                        claimsOfPods.put(pod.uid(), claim);
                        beginWork(claim);
                    });
        }
        if (pod.at("status.phase").equals("Succeeded")) {
            succeededPods.add(pod.uid());
            Optional.ofNullable(claimsOfPods.get(pod.uid())).ifPresent(claim -> data.put(claim, Data.WRITTEN));
        }
    }

    void onAction(String site, String part) {
        findClaim(site, part, "").ifPresent(claim -> {
            beginWork(claim);
            data.put(claim, Data.WRITTEN);
        });
    }

    private void beginWork(String claim) {
        if (data.containsKey(claim) && data.get(claim) != Data.INTERRUPTED) {
            overwritten.add(claim);
        }
    }

    /** @param version selects one of the claims of {@link Feature#COPIED} */
    private Optional<String> findClaim(String site, String part, String version) {
        return claims.stream()
                .filter(claim -> claim.site().equals(site) && claim.part().equals(part))
                .filter(claim -> now.parts().get(part).feature() != Feature.COPIED
                        || claim.path().endsWith("-" + version))
                .map(Item::uid)
                .findFirst();
    }

    void onReport(Item claim) {
        data.replace(claim.uid(), Data.REPORTED);
    }

    void onJobLost(Item claim) {
        data.replace(claim.uid(), Data.WRITTEN, Data.INTERRUPTED);
    }

    /** @param uids the new UID for each former one; empty for a claim that the backup lacks */
    void onRestore(Map<String, String> uids) {
        uids.forEach((former, restored) -> {
            if (data.containsKey(former) && !restored.isEmpty()) {
                data.put(restored, data.get(former));
            }
        });
    }

    boolean hasData(Item claim) {
        return data.containsKey(claim.uid());
    }

    boolean isOverwritten(Item claim) {
        return overwritten.contains(claim.uid());
    }
}
