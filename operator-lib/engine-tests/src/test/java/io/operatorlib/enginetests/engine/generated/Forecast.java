package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Option;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a plan must achieve without a person's help, by the manual's page on plans. It reads the parts from
 * top to bottom, as they will be when every pod that can start has started. A plan that waits anywhere else waits needlessly.
 *
 * <p>A pod that fails after its rollout was complete holds back only {@code applyAndWait}.
 */
final class Forecast {
    /** What the plan does with the next step. */
    private enum Flow {
        RUNS,
        ONLY_ADDS,
        /** Depends on what the model does not know, such as whether a refused write is needed. */
        MAY_HAVE_STOPPED,
        STOPPED
    }

    private final Situation now;
    private final Model model;
    private final Site site;
    /** Whether {@code Reconciled} is false. */
    private final boolean reportsStop;

    private final List<String> differences = new ArrayList<>();
    /** How the parts and the pruning end, in all controllers. */
    private final Set<Flow> ends = EnumSet.noneOf(Flow.class);

    private boolean failedPodKeepsChild;

    /** After a failed part, the library writes no true condition, except those of other independent parts. */
    private boolean earlierPartMayHaveFailed;

    Forecast(Situation now, Model model) {
        this.now = now;
        this.model = model;
        this.site = model.site;
        this.reportsStop = site.reconciled().contains("False");
    }

    /** The first thing that still has to happen. */
    Optional<String> findDifference() {
        // together() may send a refused apply before an earlier one
        boolean anyStepMayFail = now.refusingMetadata
                || now.forbidding
                || model.secretsLost
                || (now.refusing && now.program.is(Trait.TOGETHER));
        if (reportsStop && anyStepMayFail) {
            return Optional.empty();
        }
        if (!site.allControllersReport() || (!reportsStop && !site.succeeds())) {
            return Optional.of("no progress");
        }
        now.controllers().forEach(this::readPlan);
        if (reportsStop && !ends.contains(Flow.STOPPED) && !ends.contains(Flow.MAY_HAVE_STOPPED)) {
            return Optional.of(
                    failedPodKeepsChild ? "a failed pod keeps a child that is turned off" : "needless waiting");
        }
        if (!reportsStop && ends.contains(Flow.STOPPED)) {
            return Optional.of("Reconciled=True, and the plan has stopped");
        }
        return differences.stream().findFirst();
    }

    private void readPlan(int controller) {
        Map<String, Part> parts = now.partsOf(controller);
        Flow flow = Flow.RUNS;
        boolean allDone = true;
        earlierPartMayHaveFailed = false;
        for (var entry : parts.entrySet()) {
            String name = entry.getKey();
            Part part = entry.getValue();
            boolean needsFinalizer = part.feature() == Feature.LAST_BACKUP
                    ? now.wants(part)
                    : part.feature().hasCleanup();
            expect(site.hasFinalizer(name) == needsFinalizer, "a finalizer is missing or needless", part);
            Flow end = now.wants(part) ? turnOn(flow, name, part) : turnOff(flow, name, part);
            ends.add(end);
            allDone &= end == Flow.RUNS;
            earlierPartMayHaveFailed |= reportsStop && end == Flow.MAY_HAVE_STOPPED;
            flow = now.wants(part) && part.is(Option.INDEPENDENTLY) ? flow : end;
        }
        for (var entry : parts.entrySet()) {
            ends.add(prune(allDone, entry.getKey(), entry.getValue()));
        }
    }

    private Flow turnOn(Flow flow, String name, Part part) {
        if (flow == Flow.STOPPED || now.isClosed(part)) {
            return Flow.STOPPED;
        }
        if (flow == Flow.MAY_HAVE_STOPPED
                || mayFail(name)
                || (reportsStop && model.rotations.mayBeRefused(name))
                || (part.feature() == Feature.CREATED && model.isOrphan(name))) {
            return Flow.MAY_HAVE_STOPPED;
        }
        if (site.hasFailedPod(name)) {
            expect(!site.reports(name), "complete with a failed pod", part);
            if (now.isAwaited(name, part)) {
                return Flow.STOPPED;
            }
        }
        if (flow == Flow.ONLY_ADDS) {
            boolean cannotBeTakenBack = switch (part.feature()) {
                case BACKUP, REGISTRATION -> model.isMissing(name, part);
                case INITIALIZED -> !model.volumes.isFilled(name, part);
                case CREATED ->
                    model.isMissing(name, part)
                            && site.find(name, "configmaps").findAny().isPresent();
                case ROTATED ->
                    model.isMissing(name, part)
                            && site.find(name, "secrets").findAny().isPresent();
                default -> false;
            };
            if (cannotBeTakenBack) {
                return Flow.STOPPED;
            }
            if (part.feature() == Feature.ACCOUNT && reportsStop) {
                return Flow
                        .MAY_HAVE_STOPPED; // with a typo, its condition does not tell whether the action has a record
            }
        }
        if (now.hasTypo(part)) {
            expect(
                    site.value(name, "pods", "spec.containers.image").contains(Situation.TYPO),
                    "a rollout has not begun",
                    part);
            return now.isAwaited(name, part) ? Flow.STOPPED : Flow.ONLY_ADDS;
        }
        boolean mustReport = !earlierPartMayHaveFailed || part.is(Option.INDEPENDENTLY);
        expect(!model.isMissing(name, part, mustReport), "a part that nothing holds back is missing", part);
        return flow;
    }

    private Flow turnOff(Flow flow, String name, Part part) {
        boolean deletes = part.feature() == Feature.CREATED && model.isLeftOver(name, part);
        boolean forgets = part.feature() == Feature.BACKUP && !site.inputs(name).isEmpty();
        if (flow == Flow.STOPPED || (deletes && flow == Flow.ONLY_ADDS)) {
            return Flow.STOPPED;
        }
        return (deletes && mayFail(name)) || (forgets && flow == Flow.ONLY_ADDS && reportsStop)
                ? Flow.MAY_HAVE_STOPPED
                : flow;
    }

    private Flow prune(boolean allDone, String name, Part part) {
        if (model.isLeftOver(name, part)) {
            if (!allDone) {
                return Flow.STOPPED;
            }
            if (reportsStop && now.refusing) {
                return Flow.MAY_HAVE_STOPPED;
            }
            expect(false, "a child is left over", part);
            failedPodKeepsChild |= !now.wants(part)
                    && now.partsOf(part.controller()).keySet().stream().anyMatch(site::hasFailedPod);
        }
        // the record of a Job or a Secret may be left, although the object is gone
        boolean mayHaveRecord = !site.inputs(name).isEmpty()
                || (part.feature().hasSecret()
                        && site.find(name, "secrets").findAny().isEmpty());
        boolean mayWait = !allDone && site.mayBePruned(part) && mayHaveRecord;
        return mayWait || mayFail(name) ? Flow.MAY_HAVE_STOPPED : Flow.RUNS;
    }

    private boolean mayFail(String name) {
        return reportsStop && now.refuses(name);
    }

    private void expect(boolean holds, String rule, Part part) {
        if (!holds) {
            differences.add(rule + " (" + part.feature() + ")");
        }
    }
}
