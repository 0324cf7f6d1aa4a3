package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonObject;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** What an operator tells its users: the conditions and the other fields of the statuses, and Warning Events. For a status without conditions, the library
 * reports a step that waits as a normal Event, so that one counts too. */
public record Messages(Set<String> texts) {
    public static Messages of(Stage stage) {
        Messages messages = of(Phase.of(stage));
        stage.events()
                .filter(event -> Json.text(event, "type").equals("Warning")
                        || Json.text(event, "reason").equals(StepRefusedException.WAITING))
                .forEach(event -> messages.texts.add(Json.text(event, "message") + Json.text(event, "note")));
        return messages;
    }

    /** A phase has no Events. */
    public static Messages of(Phase phase) {
        var texts = new HashSet<String>();
        for (JsonObject resource : phase.resources().values()) {
            Json.object(resource, "status").asMap().forEach((field, value) -> {
                if (!field.equals("conditions")) {
                    texts.add(value.toString());
                }
            });
            Json.objects(resource, "status", "conditions").stream()
                    .filter(condition -> !RememberedValues.isCopy(condition))
                    .forEach(condition -> texts.add(Json.text(condition, "status") + " "
                            + Json.text(condition, "reason") + " " + Json.text(condition, "message")));
        }
        return new Messages(texts);
    }

    /** Whether a message that is not among the earlier ones has the name of an object. */
    public boolean newlyName(ObjectKey object, Messages earlier) {
        var name = Pattern.compile("(?<![\\w-])" + Pattern.quote(object.name()) + "(?![\\w-])");
        return texts.stream().filter(text -> !earlier.texts.contains(text)).anyMatch(name.asPredicate());
    }
}
