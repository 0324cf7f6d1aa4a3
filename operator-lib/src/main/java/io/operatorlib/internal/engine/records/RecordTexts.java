package io.operatorlib.internal.engine.records;

import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.formats.RememberedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says in plain words what a resource remembers. The texts have the keys of a reconciler's values, but not the values. */
public final class RecordTexts {
    private RecordTexts() {}

    /** One statement for each record that changes what a plan does, such as "the Job wiki-migration has succeeded". */
    public static List<String> describe(RememberedValues remembered) {
        var texts = new ArrayList<String>();
        remembered.values().forEach((key, value) -> {
            if (Remembered.isAboutChild(key)) {
                describeChild(key, value).ifPresent(texts::add);
            } else if (Remembered.isReconcilersAnnotation(Remembered.PREFIX + key)) {
                texts.add("the reconciler has stored the value " + key);
            }
        });
        return texts;
    }

    /** @param key has the form {@code topic.name-hash} */
    private static Optional<String> describeChild(String key, String value) {
        int dot = key.indexOf('.');
        String name = key.substring(dot + 1, key.lastIndexOf('-'));
        return switch (key.substring(0, dot)) {
            case "job" -> Optional.of("the Job " + name + " has succeeded");
            case "secret" -> Optional.of("the Secret " + name + " was given values for " + value);
            case "replicas" ->
                Optional.of("the StatefulSet " + name + " had " + value + " replicas before its replacement");
            case "rotation" -> Optional.of("the Secret " + name + " is being rotated");
            default -> Optional.empty();
        };
    }
}
