package io.operatorlib.testing.internal.trials.external;

import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.Dependencies;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Reaction;
import io.operatorlib.testing.internal.trials.SimilarValues;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A value of a user's Secret that the operator has sent to an external system must be sent again when it changes. Such a system seldom shows a
 * password, so no comparison of its answers can tell that it still has the old one.
 *
 * <p><b>Limits.</b> Only the arguments of {@code SimPorts.proxy} are known. A value that is in every write is the operator's own
 * login, and is not judged.
 */
public final class SentSecrets {
    private final Phase start;
    private final Dependencies.Reference secret;
    private final String key;

    private SentSecrets(Phase start, Dependencies.Reference secret, String key) {
        this.start = start;
        this.secret = secret;
        this.key = key;
    }

    /** One run for each value that a write of the setup has. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        var trials = new ArrayList<Trial>();
        Phase start = survey.phases().get(0);

        for (Dependencies.Reference one : survey.dependencies().references()) {
            if (one.id().isSecret() && !Json.flag(one.object(), "immutable")) {
                for (String key : Json.object(one.object(), "data").keySet()) {
                    String value = decode(Json.text(one.object(), "data", key));
                    if (survey.dependencies().sentBySetup().contains(value)) {
                        trials.add(new Trial(
                                "the key " + key + " of " + one.id() + " is edited",
                                stage -> new SentSecrets(start, one, key).play(stage, judge)));
                    }
                }
            }
        }
        return trials;
    }

    private static String decode(String data) {
        return new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
    }

    private void play(Stage stage, Judge judge) {
        if (judge.isExempt(Violation.formatSubject(secret.id()))) {
            return; // the made-up value may be nonsense for the operator
        }
        String value = decode(SimilarValues.changeData(secret.object(), key));
        stage.setUp();
        stage.leaveScenario();
        Supplier<Reaction> reaction = Reaction.record(stage);
        edit(stage);
        stage.awaitRest(Stage.SETTLED);
        if (!isUsed(stage, reaction.get(), value) && isSentAtFreshStart(stage, value)) {
            judge.awaitNone(
                    stage,
                    () -> isUsed(stage, reaction.get(), value)
                            ? Stream.empty()
                            : Stream.of(new Violation(
                                    secret.id(),
                                    "the key " + key + " of " + secret.id()
                                            + " has a new value, and no external call sends it, so the former value stays valid",
                                    "send the value whenever it changes, as Plan.applyWithPassword does by ExternalClient.setPassword."
                                            + " Do not decide by a listing, which has no password")));
        }
    }

    private void edit(Stage stage) {
        stage.api.patch(secret.id(), "", secret.toEdit(key));
    }

    private static boolean isUsed(Stage stage, Reaction reaction, String value) {
        return reaction.isReported() || stage.external().sent().has(value);
    }

    /** A short value can be an argument by chance. */
    private boolean isSentAtFreshStart(Stage stage, String value) {
        return stage.scenario
                .inAnotherRun(other -> {
                    other.startFresh(start, this::edit);
                    return other.external().sent().has(value);
                })
                .orElse(false);
    }
}
