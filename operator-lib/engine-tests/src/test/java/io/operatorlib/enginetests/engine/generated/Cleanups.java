package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Option;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import io.operatorlib.enginetests.engine.generated.Situation.Run;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The model's rules for a deleted resource: each cleanup runs, in its order, and waits only where the program says so. */
final class Cleanups {
    private static final String BACKED_UP = Situation.SUCCEEDED + "last-backup:1";

    private final Situation now;
    private final Site site;
    /** The parts whose finalizer the deletion has found, with the number of their runs until then. */
    private final Map<String, Long> due = new TreeMap<>();

    private boolean wasOpen;

    Cleanups(Situation now, Site site) {
        this.now = now;
        this.site = site;
    }

    void onDelete(String finalizers, List<Run> runsBefore) {
        for (String name : now.parts().keySet()) {
            if (finalizers.contains(name)) {
                due.putIfAbsent(
                        name,
                        runsBefore.stream()
                                .filter(run -> run.site().equals(site.name)
                                        && run.part().equals(name))
                                .count());
            }
        }
    }

    void check() {
        wasOpen = !due.isEmpty() && (wasOpen || now.spec.open());
        due.forEach((name, before) -> {
            Part part = now.parts().get(name);
            List<String> runs = site.inputs(name).stream().skip(before).toList();
            String drop = "drop " + Site.resourceOf(site.name);
            site.require(
                    runs.stream().allMatch(run -> !run.startsWith("drop") || run.equals(drop)),
                    "the data of another resource is dropped",
                    name);
            site.require(
                    !runs.contains(drop) || runs.subList(0, runs.indexOf(drop)).contains(BACKED_UP),
                    "dropped before its last backup",
                    name);
            if (site.resource().isEmpty()) {
                boolean cleaned = switch (part.feature()) {
                    case BINDING ->
                        site.find(name, "clusterrolebindings").findAny().isEmpty();
                    case REGISTRATION -> runs.contains("unregister");
                    case ACCOUNT -> runs.contains(drop);
                    default -> runs.contains(BACKED_UP);
                };
                site.require(cleaned, "released without its cleanup", name);
                site.require(wasOpen || !part.is(Option.WHEN_OPEN), "released while its cleanup waits", name);
            }
        });
        if (site.resource().isEmpty()) {
            due.clear();
        }
    }

    /** Tells whether the program itself makes the deletion wait for another spec. */
    boolean mayWait() {
        Stream<String> waiting = now.parts().entrySet().stream()
                .filter(part -> now.isClosed(part.getValue())
                        || now.hasTypo(part.getValue())
                        || site.hasFailedPod(part.getKey()))
                .map(Map.Entry::getKey);
        return waiting.anyMatch(site::hasFinalizer) && site.reconciled().contains("False");
    }
}
