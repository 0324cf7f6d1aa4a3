package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Move;
import io.operatorlib.enginetests.engine.generated.Program.Option;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** What the user has declared and what the external system has seen, in one run of a program. */
final class Situation {
    record Spec(int version, boolean extras, boolean open, boolean typo) {
        static final Spec FIRST = new Spec(1, true, true, false);
    }

    /** An action that has succeeded, or a pod of a Job that has started or {@link #SUCCEEDED}. */
    record Run(String site, String part, String input) {}

    /** Precedes the image in the input of a run. */
    static final String SUCCEEDED = "succeeded ";

    /** The image of pods that fail. */
    static final String TYPO = "typo";

    final Program program;
    /** Begins the names of the namespaces and of the API group, so that runs can share a cluster. */
    final String id;
    /** Whether nothing changes while the objects are listed. */
    final boolean simulated;

    final List<Run> runs = new CopyOnWriteArrayList<>();
    final Contents contents = new Contents(this);
    Spec spec = Spec.FIRST;
    int release = 1;
    int starts;
    boolean reordered;
    boolean secondController;
    volatile boolean refusing;
    volatile boolean refusingMetadata;
    volatile boolean forbidding;

    Situation(Program program, String id, boolean simulated) {
        this.simulated = simulated;
        this.program = program;
        this.id = id;
        this.secondController = !program.history().contains(Move.ADD_CONTROLLER);
    }

    String group() {
        return id + ".example.com";
    }

    String namespace(String suffix) {
        return id + "-" + suffix;
    }

    /** The parts by their names, in order. */
    Map<String, Part> parts() {
        var named = new LinkedHashMap<String, Part>();
        program.parts().forEach(part -> named.put("part" + named.size(), part));
        return named;
    }

    /** The controllers of the present release, in the order of their registration. */
    List<Integer> controllers() {
        if (!secondController || program.parts().stream().noneMatch(part -> part.controller() == 1)) {
            return List.of(0);
        }
        return reordered ? List.of(1, 0) : List.of(0, 1);
    }

    boolean named() {
        return controllers().size() > 1 || program.is(Trait.NAMED) || (program.is(Trait.NAMED_LATER) && release > 1);
    }

    Map<String, Part> partsOf(int controller) {
        var own = parts();
        own.values().removeIf(part -> part.controller() != controller);
        return own;
    }

    boolean wants(Part part) {
        return controllers().contains(part.controller()) && (spec.extras() || !part.is(Option.OPTIONAL));
    }

    /** Tells whether a part waits until the spec has {@code open}. */
    boolean isClosed(Part part) {
        return part.is(Option.WHEN_OPEN) && !spec.open();
    }

    /** Tells whether the rollout of a part cannot complete with the present spec. */
    boolean hasTypo(Part part) {
        return spec.typo()
                && List.of(Feature.SERVER, Feature.COPIED, Feature.ACCOUNT).contains(part.feature());
    }

    /** Tells whether the rollout of a part is one of {@code applyAndWait}. */
    boolean isAwaited(String name, Part part) {
        return partsOf(part.controller()).entrySet().stream()
                .dropWhile(other -> !other.getKey().equals(name))
                .skip(1)
                .anyMatch(later -> later.getValue().is(Option.WHEN_READY));
    }

    boolean marksClaimOf(String part) {
        return program.marksClaimOf(parts().get(part).feature());
    }

    boolean hasFaults() {
        return refusing || refusingMetadata || forbidding;
    }

    /** Tells whether a write or an action fails that has this text in its name. */
    boolean refuses(String text) {
        return refusing
                && parts().entrySet().stream()
                        .anyMatch(part -> part.getValue().is(Option.REFUSABLE) && text.contains(part.getKey()));
    }

    List<String> inputs(String site, String part) {
        return runs.stream()
                .filter(run -> run.site().equals(site) && run.part().equals(part))
                .map(Run::input)
                .toList();
    }
}
