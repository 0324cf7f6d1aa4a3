package io.operatorlib.testing.internal.rules;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** If a deleted Secret returns with other values, an action, a Job, a restart of its pods or another condition must follow. */
public final class RegeneratedSecrets {
    private RegeneratedSecrets() {}

    /** One run for each Secret whose values a pod or an external system can have, as early as that is so. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        var earliest = new TreeMap<ObjectKey, Phase>();
        for (Phase phase : survey.phases()) {
            phase.children().keySet().stream()
                    .filter(id -> id.isSecret()
                            && (!phase.work().calls().isEmpty()
                                    || listReaders(phase, id).findAny().isPresent()))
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

    private static Stream<ObjectKey> listReaders(Phase phase, ObjectKey secret) {
        return PodTemplates.in(phase).entrySet().stream()
                .filter(pod -> PodTemplates.findSources(pod.getKey().namespace(), Json.object(pod.getValue(), "spec"))
                        .anyMatch(source -> source.id().equals(secret)))
                .map(Map.Entry::getKey);
    }

    private static Stream<Violation> check(ObjectKey secret, Reaction reaction) {
        JsonObject old = reaction.before().children().get(secret);
        JsonObject now = reaction.after().children().get(secret);
        boolean regenerated =
                old != null && now != null && !Json.object(old, "data").equals(Json.object(now, "data"));
        boolean followed = reaction.acted()
                || reaction.isReported()
                || reaction.work().find(ObjectKey::isJob).isPresent()
                || listReaders(reaction.before(), secret).anyMatch(reaction::restarts);
        return regenerated && !followed
                ? Stream.of(
                        new Violation(
                                secret,
                                secret
                                        + " returns with new values that reach no pod and no external system, so a client that uses them is refused",
                                "put Resources.contentHash of the Secret into the pod template, or send the value again, as Plan.applyWithPassword does"))
                : Stream.empty();
    }
}
