package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Option;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a plan must not do yet, by the manual's page on plans.
 *
 * <p><b>Flow.</b> Each look notes which parts the plan may reach with the present version, and which children it may prune. The pods
 * decide that, and not the operator's reports. A result that no look has allowed is a violation.
 */
final class StepOrder {
    private final Situation now;
    private final Site site;
    private final Volumes volumes;
    /** The names of parts, each with a version. */
    private final Set<String> reached = new HashSet<>();
    /** The UIDs of children. */
    private final Set<String> prunable = new HashSet<>();

    private List<Item> formerChildren = List.of();
    private String formerResource = "";

    StepOrder(Situation now, Site site, Volumes volumes) {
        this.now = now;
        this.site = site;
        this.volumes = volumes;
    }

    void check() {
        Map<String, Part> parts = now.parts();
        List<Item> children = site.objects().stream()
                .filter(item -> !item.is("apps") && !item.deleting() && goesOnlyByPruning(item, parts.get(item.part())))
                .toList();
        if (site.isAlive()) {
            List<Integer> finished =
                    now.controllers().stream().filter(this::checkParts).toList();
            for (Item child :
                    Stream.concat(formerChildren.stream(), children.stream()).toList()) {
                Part part = parts.get(child.part());
                if (now.program.is(Trait.PRUNES)
                        && finished.contains(part.controller())
                        && site.isObsolete(child, part)) {
                    prunable.add(child.uid());
                }
                boolean stays = children.stream().anyMatch(other -> other.uid().equals(child.uid()));
                site.require(
                        stays || prunable.contains(child.uid()) || !site.uid().equals(formerResource),
                        "pruned before all steps were done",
                        child.part());
            }
        }
        formerChildren = children;
        formerResource = site.uid();
    }

    void onVolumeLost(Item claim) {
        prunable.add(claim.uid());
    }

    private static boolean goesOnlyByPruning(Item child, Part part) {
        return child.is("deployments")
                || child.is("persistentvolumeclaims")
                || (child.is("configmaps") && part.feature() != Feature.CREATED);
    }

    /** Checks the parts of a controller from top to bottom, and tells whether all of them may be done. */
    private boolean checkParts(int controller) {
        boolean stopped = false;
        boolean onlyAdds = false;
        boolean allDone = true;
        for (var entry : now.partsOf(controller).entrySet()) {
            String name = entry.getKey();
            Part part = entry.getValue();
            if (!now.wants(part)) {
                continue;
            }
            String step = name + " " + now.spec.version();
            if (!stopped && !now.isClosed(part) && !(onlyAdds && part.feature() == Feature.BACKUP)) {
                reached.add(step);
            }
            site.require(reached.contains(step) || !hasPresentVersion(name, part), "a step has run too early", name);
            boolean waits = !mayBeComplete(name, part);
            allDone &= !waits && !now.isClosed(part);
            if (!part.is(Option.INDEPENDENTLY)) {
                boolean plainJob = part.feature() == Feature.MIGRATION && now.release == 1;
                stopped |= !reached.contains(step)
                        || now.isClosed(part)
                        || (waits && !plainJob && now.isAwaited(name, part));
                onlyAdds |= waits;
            }
        }
        return allDone;
    }

    private boolean hasPresentVersion(String name, Part part) {
        String version = String.valueOf(now.spec.version());
        return switch (part.feature()) {
            case BACKUP -> site.inputs(name).contains("backup:" + version);
            case COPIED -> site.inputs(name).contains("copy:" + version);
            case SERVER ->
                site.value(name, "deployments", "spec.template.spec.containers.image")
                        .equals("server:" + version);
            default ->
                site.find(name, "configmaps")
                        .anyMatch(map -> map.at("data.version").equals(version));
        };
    }

    private boolean mayBeComplete(String name, Part part) {
        if (site.hasFailedPod(name) && now.isAwaited(name, part)) {
            return false;
        }
        if (now.program.tracksContentsOf(part.feature())) {
            return !now.hasTypo(part) && volumes.isFilled(name, part);
        }
        return !now.hasTypo(part)
                && switch (part.feature()) {
                    case SERVER, ACCOUNT -> isRunning(name, "server:" + now.spec.version());
                    case DATABASE -> isRunning(name, "database:" + now.release);
                    case MIGRATION -> hasSucceeded(name, "migrate:" + now.release);
                    case COPIED -> hasSucceeded(name, "copy:" + now.spec.version());
                    case IMPORT, FILLED -> hasSucceeded(name, "");
                    default -> true;
                };
    }

    private boolean isRunning(String name, String image) {
        return site.find(name, "pods")
                .anyMatch(pod -> pod.at("spec.containers.image").equals(image)
                        && pod.at("status.phase").equals("Running"));
    }

    private boolean hasSucceeded(String name, String image) {
        return site.inputs(name).stream().anyMatch(run -> run.startsWith(Situation.SUCCEEDED + image));
    }
}
