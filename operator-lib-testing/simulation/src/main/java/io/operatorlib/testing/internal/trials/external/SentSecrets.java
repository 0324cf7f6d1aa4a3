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
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A value of a user's Secret that the operator has sent to an external system must be sent again when it changes. Such a system seldom shows a
 * password, so no comparison of its answers can tell that it still has the old one.
 *
 * <p><b>Limits.</b> Only the arguments of {@code SimPorts.proxy} are known, and of a class that is not a record only its {@code toString}.
 * A value that is in every call to a client is the operator's own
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
                    if (!value.isEmpty()
                            && survey.dependencies().sentBySetup().stream().anyMatch(sent -> sent.contains(value))
                            && !decode(SimilarValues.changeData(one.object(), key))
                                    .equals(value)) {
                        trials.add(new Trial(
                                "the key " + key + " of " + one.id() + " is edited",
                                stage -> new SentSecrets(start, one, key).play(stage, judge)));
                    }
                }
            }
        }
        return trials;
    }

    /** Many Secrets end with a line break, which operators strip. */
    private static String decode(String data) {
        return new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8).strip();
    }

    private void play(Stage stage, Judge judge) {
        String subject = Violation.formatSubject(secret.id()) + "/" + key;
        if (judge.isExempt(subject)) {
            return; // the made-up value may be nonsense for the operator
        }
        String value = decode(SimilarValues.changeData(secret.object(), key));
        stage.setUp();
        stage.leaveScenario();
        Supplier<Reaction> reaction = Reaction.record(stage);
        int calls = stage.external().sent().size();
        BooleanSupplier isUsed =
                () -> reaction.get().isReported() || stage.external().sent().hasAfter(calls, value);
        edit(stage);
        stage.awaitRest(Stage.SETTLED);
        if (!isUsed.getAsBoolean() && isSentAtFreshStart(stage, value)) {
            judge.awaitNone(
                    stage,
                    () -> isUsed.getAsBoolean()
                            ? Stream.empty()
                            : Stream.of(
                                    new Violation(
                                            subject,
                                            "the key " + key + " of " + secret.id()
                                                    + " has a new value, and no external write sends it, so the former value stays valid",
                                            "send the value whenever it changes, as Plan.applyWithPassword does by ExternalClient.setPassword."
                                                    + " Do not decide by a listing, which has no password. Exempt a value that is the operator's own login")));
        }
    }

    private void edit(Stage stage) {
        stage.api.patch(secret.id(), "", secret.toEdit(key));
    }

    /** A short value can be an argument by chance. */
    private boolean isSentAtFreshStart(Stage stage, String value) {
        return stage.scenario
                .inAnotherRun(other -> {
                    other.startFresh(start, this::edit);
                    return other.external().sent().hasAfter(0, value);
                })
                .orElse(false);
    }
}
