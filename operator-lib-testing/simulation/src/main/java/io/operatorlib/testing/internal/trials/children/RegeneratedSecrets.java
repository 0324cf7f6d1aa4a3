package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodTemplates;
import io.operatorlib.testing.internal.trials.Reaction;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** If a deleted Secret returns with other values, an action, a Job, a restart of each of their readers or another condition must follow. */
public final class RegeneratedSecrets {
    private RegeneratedSecrets() {}

    /** One run for each Secret whose values a pod or an external system can have, as early as that is so. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        var earliest = new TreeMap<ObjectKey, Phase>();
        for (Phase phase : survey.phases()) {
            phase.children().keySet().stream()
                    .filter(id -> id.isSecret()
                            && (!phase.work().calls().isEmpty()
                                    || listReaders(phase, id, _ -> true)
                                            .findAny()
                                            .isPresent()))
                    .forEach(id -> earliest.putIfAbsent(id, phase));
        }
        var trials = new ArrayList<Trial>();
        earliest.forEach((id, phase) -> trials.add(new Trial(id + " is deleted " + phase.describe(), stage -> {
            stage.playUntil(phase);
            stage.leaveScenario();
            Supplier<Reaction> reaction = Reaction.record(stage);
            stage.beginDeletion(List.of(id), "Background");
            stage.awaitRest(Stage.SETTLED);
            judge.awaitNone(stage, () -> check(id, reaction.get()));
        })));
        return trials;
    }

    /** The workloads and pods that name one of these keys of the Secret, or no single key. */
    private static Stream<ObjectKey> listReaders(Phase phase, ObjectKey secret, Predicate<String> keys) {
        return PodTemplates.in(phase).entrySet().stream()
                .filter(pod -> PodTemplates.findSources(pod.getKey().namespace(), Json.object(pod.getValue(), "spec"))
                        .filter(source -> source.id().equals(secret))
                        .anyMatch(source -> source.reads(keys)))
                .map(Map.Entry::getKey);
    }

    private static Stream<Violation> check(ObjectKey secret, Reaction reaction) {
        JsonObject old = reaction.before().children().get(secret);
        JsonObject now = reaction.after().children().get(secret);
        if (old == null || now == null) {
            return Stream.empty();
        }
        Set<String> changed =
                Json.diff(Json.object(old, "data"), Json.object(now, "data")).keySet();
        if (changed.isEmpty()
                || reaction.acted()
                || reaction.isReported()
                || reaction.work().find(ObjectKey::isJob).isPresent()) {
            return Stream.empty();
        }
        if (listReaders(reaction.before(), secret, _ -> true).noneMatch(reaction::restarts)) {
            return Stream.of(describe(secret, "no pod and no external system"));
        }
        return listReaders(reaction.before(), secret, changed::contains)
                .filter(reader -> !reaction.restarts(reader))
                .map(reader -> describe(secret, "no pod of " + reader));
    }

    private static Violation describe(ObjectKey secret, String unreached) {
        return new Violation(
                secret,
                secret + " returns with new values that reach " + unreached + ", so a client that uses them is refused",
                "put Resources.contentHash of the Secret into the pod template, or send the value again, as Plan.applyWithPassword does");
    }
}
